package app.teleplay.core.testing

import app.teleplay.core.api.Http
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Server
import app.teleplay.core.api.Ticket
import app.teleplay.core.stream.ConvertedFilm
import com.sun.net.httpserver.HttpExchange
import java.io.IOException

/** Sends a converted stream that begins at a second of the film. If it [breaks], the connection is closed before the last chunk. */
fun HttpExchange.sendStream(second: Int, bytes: ByteArray, breaks: Boolean = false): Nothing {
    responseHeaders.add("Stream-Start", "$second")
    sendResponseHeaders(200, 0)
    responseBody.write(bytes)
    if (breaks) responseBody.flush() else close()
    throw IOException("the response has ended")
}

fun HttpExchange.parameter(name: String): String = requestURI.query.split('&').first { it.startsWith("$name=") }.substringAfter('=')

/** The ticket is "old" until a node has refused it. */
fun convertedFilm(vararg nodes: FakeNode): ConvertedFilm {
    val origins = nodes.map { it.origin }
    return ConvertedFilm(1, Server(Http(), Nodes(origins))) { refused -> Ticket(if (refused == null) "old" else "new", origins) }
}
