package app.teleplay.core.stream

import app.teleplay.core.Clock
import app.teleplay.core.api.Call
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.SILENCE_MS
import app.teleplay.core.api.Server
import app.teleplay.core.api.Ticket
import app.teleplay.core.text.inEnglish
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.cancelChildren
import kotlinx.coroutines.channels.ReceiveChannel
import kotlinx.coroutines.channels.produce
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.selects.onTimeout
import kotlinx.coroutines.selects.select
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import okhttp3.Request
import okhttp3.Response
import java.io.EOFException
import java.io.InputStream

/** Reads ranges of a file. */
fun interface RangeReader {
    /** Passes the bytes from [from] to just before [to] to [sink], in order and each once. It fails with a [Problem]. */
    suspend fun read(from: Long, to: Long, sink: suspend (ByteArray) -> Unit)
}

/** The largest piece that a [RemoteFile] passes on at once. */
const val PIECE_BYTES = 64 shl 10

/** A file on the server. When a node fails or is silent, a read continues at the same byte on another node. */
class RemoteFile(
    private val file: MediaFile,
    private val server: Server,
    private val clock: Clock,
    private val silenceMs: Long = SILENCE_MS,
    private val newTicket: suspend () -> Ticket,
) : RangeReader {
    private val ticketLock = Mutex()

    @Volatile
    private var ticket: Ticket? = null
    private var renewAt = 0L

    /** Until this time a silent node counts as one that waits for Telegram, because it has said so. */
    @Volatile
    private var heldUntil = Long.MIN_VALUE

    /** The node that has sent the latest bytes. */
    @Volatile
    var node: String? = null
        private set

    /** Returns an address for another player. */
    suspend fun url(): String = ticket().let { url(server.nodes.order(it.urls).first(), it) }

    private fun url(node: String, ticket: Ticket) = "$node/api/stream/${file.id}?ticket=${ticket.ticket}"

    /**
     * Tells the node that sends the file what its player does. Returns why the node holds a request of the player, or null. It fails with
     * a [Problem] only if the viewer has lost the file. A file without a ticket was never asked for, such as a download.
     */
    suspend fun reportPlayer(activity: String): String? {
        val used = ticket ?: return null
        val call = Call("POST", "/api/files/${file.id}/playing", mapOf("ticket" to used.ticket, "state" to activity))
        return try {
            server.http.send(call.toRequest(server.nodes.order(used.urls).first(), token = null).build(), REPORT_TIMEOUT_MS) { it.header("Held-For") }
                ?.also { heldUntil = clock.now() + HELD_MS }
        } catch (e: Problem) {
            if (e.code == "not_found" || e.code == "forbidden") throw e else null
        }
    }

    /** Returns a ticket other than [refused]. An old ticket is kept if no new one is available, because streams work without the leader. */
    suspend fun ticket(refused: Ticket? = null): Ticket = ticketLock.withLock {
        val old = ticket?.takeIf { it != refused }
        if (old != null && clock.now() < renewAt) return old
        renewAt = clock.now() + TICKET_RETRY_MS
        try {
            newTicket().also {
                ticket = it
                renewAt = clock.now() + TICKET_RENEWAL_MS
            }
        } catch (e: Problem) {
            old?.takeIf { e.kind == Problem.Kind.Unavailable } ?: throw e
        }
    }

    /** A request to one node. The channel ends with the [Problem] that has ended the request. */
    private class Attempt(val node: String, val pieces: ReceiveChannel<Result<ByteArray>>)

    @OptIn(ExperimentalCoroutinesApi::class)
    override suspend fun read(from: Long, to: Long, sink: suspend (ByteArray) -> Unit): Unit = coroutineScope {
        var position = from
        var ticket = ticket()
        var renewed = false
        val running = ArrayList<Attempt>()
        val tried = HashSet<String>() // the nodes that were asked since the last byte
        var problem = Problem.unreachable()
        var startNext = true
        var silences = 0 // since the last byte
        fun startAgain() {
            if (silences == SILENCES_FOR_NEW_CONNECTIONS.last()) throw problem
            running.forEach { it.pieces.cancel() }
            running.clear()
            tried.clear()
        }
        while (position < to) {
            if (startNext) {
                val next = server.nodes.order(ticket.urls).firstOrNull { node -> node !in tried && running.none { it.node == node } }
                if (next == null && running.isEmpty()) throw problem
                if (next != null) {
                    tried += next
                    running += Attempt(next, request(url(next, ticket), position, to))
                }
            }
            startNext = true
            val (attempt, result) = select<Pair<Attempt, Result<ByteArray>>?> {
                running.forEach { attempt -> attempt.pieces.onReceive { attempt to it } }
                onTimeout(silenceMs) {
                    if (clock.now() >= heldUntil && ++silences in SILENCES_FOR_NEW_CONNECTIONS) startAgain()
                    null
                }
            } ?: continue
            val piece = result.getOrNull()
            if (piece != null) {
                running.takeWhile { it != attempt }.forEach { server.nodes.markFailed(it.node) }
                running.forEach { if (it != attempt) it.pieces.cancel() }
                running.retainAll { it == attempt }
                server.nodes.markWorking(attempt.node)
                node = attempt.node
                tried.clear()
                silences = 0
                problem = Problem.unreachable()
                renewed = false
                startNext = false
                position += piece.size
                sink(piece)
                continue
            }
            running -= attempt
            val failure = result.exceptionOrNull() as Problem
            if (failure.code.isNotEmpty() || problem.code.isEmpty()) problem = failure // a node that responds knows the cause
            when {
                failure.kind == Problem.Kind.Unavailable -> server.nodes.markFailed(attempt.node)

                failure.kind != Problem.Kind.Unauthorized -> throw failure

                !renewed -> {
                    renewed = true
                    ticket = ticket(refused = ticket)
                    tried.clear()
                }
            }
        }
        coroutineContext.cancelChildren()
    }

    @OptIn(ExperimentalCoroutinesApi::class)
    private fun CoroutineScope.request(url: String, from: Long, to: Long): ReceiveChannel<Result<ByteArray>> = produce {
        val request = Request.Builder().url(url).header("Range", "bytes=$from-${to - 1}")
        if (file.etag.isNotEmpty()) request.header("If-Range", file.etag)
        try {
            server.http.send(request.build()) { response ->
                checkRange(response, from, to)
                val body = response.body.byteStream()
                var left = to - from
                while (left > 0) {
                    val piece = readPiece(body, minOf(left, PIECE_BYTES.toLong()).toInt(), atOnce = left == to - from)
                    left -= piece.size
                    send(Result.success(piece))
                }
            }
        } catch (e: Problem) {
            send(Result.failure(e))
        }
    }

    private fun checkRange(response: Response, from: Long, to: Long) {
        val etag = response.header("ETag")?.removePrefix("W/")
        if (etag != null && file.etag.isNotEmpty() && etag != file.etag) {
            throw Problem(Problem.Kind.Changed, inEnglish { t("The file has changed on the server.") })
        }
        if (response.header("Content-Range") != "bytes $from-${to - 1}/${file.fileSize}") throw Problem.notTelePlay()
    }

    /** Collects bytes for a moment, because each piece costs a switch between threads. */
    private fun readPiece(body: InputStream, size: Int, atOnce: Boolean): ByteArray {
        val piece = ByteArray(size)
        val until = clock.now() + if (atOnce) 0 else COLLECT_MS
        var filled = 0
        do {
            val count = body.read(piece, filled, size - filled)
            if (count < 0) throw EOFException()
            filled += count
        } while (filled < size && !atOnce && clock.now() < until)
        return if (filled == size) piece else piece.copyOf(filled)
    }
}

/** Three quarters of the shortest life of a ticket. */
private const val TICKET_RENEWAL_MS = 3 * 3_600_000L
private const val TICKET_RETRY_MS = 60_000L
private const val REPORT_TIMEOUT_MS = 5_000L
private const val HELD_MS = 3_000L
private const val COLLECT_MS = 20L

/**
 * After about 8 seconds a connection counts as dead. That happens without any error when a phone changes its network. Later connections get
 * 12 seconds, because a node needs 10 seconds to say that Telegram does not answer. The read fails at the last of these numbers.
 * Silences do not count while the node says that it holds the request.
 */
private val SILENCES_FOR_NEW_CONNECTIONS = listOf(11, 28, 45)
