package app.teleplay.core.stream

import app.teleplay.core.api.Call
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Server
import app.teleplay.core.api.Ticket
import app.teleplay.core.api.orNull
import okhttp3.Response
import java.io.IOException
import java.util.Locale
import java.util.UUID
import kotlin.math.roundToLong

/** What the server makes of one film for one player. Each request needs only a [ticket], so it works on any node and without the leader. */
class ConvertedFilm(val fileId: Int, private val server: Server, private val ticket: suspend (refused: Ticket?) -> Ticket) {
    private val viewer = UUID.randomUUID().toString()

    /** Passes the stream from the segment that contains [fromMs] to [sink], and its film time to [onStart] first. It fails with a [Problem]. */
    suspend fun stream(version: String, fromMs: Long, onStart: (filmUs: Long) -> Unit, sink: suspend (ByteArray) -> Unit) {
        val query = mapOf("viewer" to viewer, "start" to seconds(fromMs))
        val failedNode = get("converted/$version/stream.mp4", query, timeoutMs = 0) { node, response ->
            onStart(((response.header("Stream-Start")?.toDoubleOrNull() ?: throw Problem.notTelePlay()) * 1e6).toLong())
            // Another node may send other bytes, so a broken stream cannot be continued like a file.
            try {
                val body = response.body.source()
                while (!body.exhausted()) sink(body.readByteArray(minOf(body.buffer.size, PIECE_BYTES.toLong())))
                null
            } catch (_: IOException) {
                node
            }
        } ?: return
        server.nodes.markFailed(failedNode)
        throw Problem.interrupted()
    }

    /** Returns the text subtitles from [fromMs] on as WebVTT, and the time up to which they are complete. */
    suspend fun subtitles(track: Int, fromMs: Long): Pair<ByteArray, Long> =
        get("subtitles/$track", mapOf("from" to seconds(fromMs)), timeoutMs = 60_000) { _, response ->
            val end = response.header("Window-End")?.toDoubleOrNull() ?: throw Problem.notTelePlay()
            response.peekBody(MAX_WINDOW_BYTES).bytes() to (end * 1_000).roundToLong()
        }

    /** Lets the server end the job at once. Otherwise it ends after a while without requests. */
    suspend fun stop() {
        orNull { server.send(Call("POST", "/api/files/$fileId/converted/stop", mapOf("ticket" to ticket(null).ticket, "viewer" to viewer), timeoutMs = 5_000)) }
    }

    private suspend fun <T> get(path: String, query: Map<String, String>, timeoutMs: Long, read: suspend (String, Response) -> T): T {
        suspend fun ask(ticket: Ticket) = server.nodes.firstResponse(repeatable = false, ticket.urls) { node ->
            val request = Call("GET", "/api/files/$fileId/$path", query + ("ticket" to ticket.ticket)).toRequest(node, token = null)
            server.http.send(request.build(), timeoutMs) { read(node, it) }
        }
        val used = ticket(null)
        return try {
            ask(used)
        } catch (e: Problem) {
            if (e.kind != Problem.Kind.Unauthorized) throw e
            ask(ticket(used))
        }
    }
}

private fun seconds(ms: Long) = "%d.%03d".format(Locale.ROOT, ms / 1_000, ms % 1_000)

private const val MAX_WINDOW_BYTES = 4L shl 20
