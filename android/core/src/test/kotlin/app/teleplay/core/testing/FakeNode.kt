package app.teleplay.core.testing

import app.teleplay.core.Clock
import app.teleplay.core.api.Http
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Server
import app.teleplay.core.api.Ticket
import app.teleplay.core.stream.RemoteFile
import com.sun.net.httpserver.HttpExchange
import com.sun.net.httpserver.HttpServer
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancelChildren
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import java.io.Closeable
import java.io.IOException
import java.net.InetAddress
import java.net.InetSocketAddress
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.CountDownLatch
import java.util.concurrent.Executors
import kotlin.random.Random

/** A node with one file, whose faults a test can place at any byte. */
class FakeNode(@Volatile var bytes: ByteArray) : Closeable {
    private val threads = Executors.newCachedThreadPool()
    private val http = HttpServer.create(InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0)
    private val closed = CountDownLatch(1)

    val origin = "http://127.0.0.1:${http.address.port}"

    /** The first byte of each request. */
    val requested = CopyOnWriteArrayList<Int>()

    /** The node closes the connection before this byte. */
    @Volatile var cutAt = Int.MAX_VALUE

    /** The node sends nothing from this byte on, and keeps the connection open. */
    @Volatile var freezeAt = Int.MAX_VALUE

    /** Returns the status and the body for a request, or null to send the file. */
    @Volatile var respond: (HttpExchange) -> Pair<Int, String>? = { null }

    val file: MediaFile get() = film(1).copy(fileSize = bytes.size.toLong(), etag = "\"${bytes.size}-${bytes.take(64)}\"".replace(" ", ""))

    init {
        http.executor = threads
        http.createContext("/") { exchange ->
            respond(exchange)?.let { (status, body) ->
                exchange.sendResponseHeaders(status, 0)
                exchange.responseBody.write(body.encodeToByteArray())
            } ?: sendFile(exchange)
            exchange.close()
        }
        http.start()
    }

    private fun sendFile(exchange: HttpExchange) {
        val partial = exchange.requestHeaders.getFirst("If-Range") == file.etag
        val range = if (partial) exchange.requestHeaders.getFirst("Range") else "bytes=0-${bytes.lastIndex}"
        val (from, last) = range.removePrefix("bytes=").split('-').map { it.toInt() }
        requested += from
        exchange.responseHeaders.add("ETag", file.etag)
        if (partial) exchange.responseHeaders.add("Content-Range", "bytes $from-$last/${bytes.size}")
        exchange.sendResponseHeaders(if (partial) 206 else 200, last + 1L - from)
        val (end, frozen) = freezeAt.let { minOf(last + 1, cutAt, it) to (it <= last) }
        if (end > from) exchange.responseBody.write(bytes, from, end - from)
        exchange.responseBody.flush()
        if (frozen) closed.await()
        if (end <= last) throw IOException("the connection is cut")
    }

    override fun close() {
        closed.countDown()
        http.stop(0)
        threads.shutdownNow()
    }
}

fun errorResponse(status: Int, code: String) = status to """{"detail":"It is $code.","code":"$code"}"""

fun randomBytes(megabytes: Int, seed: Int = 1) = Random(seed).nextBytes(megabytes shl 20)

val realClock = Clock(System::currentTimeMillis)

fun remoteFile(file: MediaFile, origins: List<String>, newTicket: suspend () -> Ticket = { Ticket("ticket", origins) }) =
    RemoteFile(file, Server(Http(), Nodes(origins)), realClock, newTicket = newTicket)

/** The time limit for a test, or for what it waits for. It only ends a hang, so it is long enough for a busy machine. */
const val WAIT_LIMIT_MS = 300_000L

fun test(block: suspend CoroutineScope.() -> Unit): Unit = runBlocking(Dispatchers.IO) {
    withTimeout(WAIT_LIMIT_MS) {
        block()
        coroutineContext.cancelChildren()
    }
}

/** Prints a time for `make bench`. It has no limit, because it depends on the machine. */
fun printTime(what: String, ms: Long) = println("measured: $what: $ms ms")

/** Prints the ratio of a figure to its baseline. It is only checked in `make bench`, which has the machine for itself. */
fun checkRatio(what: String, ratio: Double, allowed: ClosedRange<Double>) {
    val line = "%s: %.2f times, allowed %s".format(what, ratio, allowed)
    println("measured: $line")
    if (System.getProperty("bench") != null) check(ratio in allowed) { line }
}
