package app.teleplay.core.testing

import okhttp3.HttpUrl.Companion.toHttpUrl
import java.io.Closeable
import java.net.InetAddress
import java.net.ServerSocket
import java.net.Socket
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicInteger
import java.util.concurrent.locks.LockSupport
import kotlin.concurrent.thread

/** A TCP proxy that limits the rate of each connection, as the small receive window of a television does. */
class ShapedLine(target: String, private val bytesPerSecond: Int) : Closeable {
    private val listener = ServerSocket(0, 50, InetAddress.getLoopbackAddress())
    private val sockets = CopyOnWriteArrayList<Socket>()

    val origin = "http://127.0.0.1:${listener.localPort}"

    /** Counts the requests with the method GET. */
    val requests = AtomicInteger()

    init {
        thread {
            while (true) {
                val client = runCatching { listener.accept() }.getOrNull() ?: break
                val node = Socket(InetAddress.getLoopbackAddress(), target.toHttpUrl().port)
                sockets += listOf(client, node)
                thread { copy(client, node) }
                thread { copy(node, client) }
            }
        }
    }

    private fun copy(from: Socket, to: Socket) = runCatching {
        val buffer = ByteArray(32 shl 10)
        var due = 0L
        to.use {
            while (true) {
                val count = from.getInputStream().read(buffer).takeIf { it >= 0 } ?: break
                if (buffer.decodeToString(0, minOf(count, 5)) == "GET /") requests.incrementAndGet()
                // An idle connection saves up at most 10 ms.
                due = maxOf(due, System.nanoTime() - 10_000_000) + count * 1_000_000_000L / bytesPerSecond
                LockSupport.parkNanos(due - System.nanoTime())
                to.getOutputStream().write(buffer, 0, count)
            }
        }
    }

    override fun close() {
        listener.close()
        sockets.forEach { it.close() }
    }
}
