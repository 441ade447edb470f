package app.teleplay.core.api

/** The newest of the routes that the app calls. It names no object, so a server that has it never answers "not found". */
private val newestRoute = Call("GET", "/api/last-copies")
private const val LACKS_ROUTE = "lacks_route"

/**
 * Returns whether the server must be updated before this app can use it. That is so if a node answers [newestRoute] with TelePlay's own
 * "not found", and no other node has the route. It fails with a [Problem] if no node tells.
 */
internal suspend fun Session.serverNeedsUpdate(): Boolean = try {
    withToken { token -> server.nodes.firstResponse(repeatable = true) { node -> requireNewestRoute(node, token) } }
    false
} catch (e: Problem) {
    when (e.code) {
        LACKS_ROUTE -> true

        "forbidden" -> false

        // the route exists, but a login that can only watch may not use it
        else -> throw e
    }
}

/** A node that lacks the route counts as unavailable, so that the next one is asked. */
private suspend fun Session.requireNewestRoute(node: String, token: String) {
    try {
        server.http.send(newestRoute.toRequest(node, token).build(), newestRoute.timeoutMs) { it.peekBody(MAX_COUNT_BYTES).bytes() }.decode<LastCopies>()
    } catch (e: Problem) {
        throw if (e.code == "not_found") Problem(Problem.Kind.Unavailable, e.message, LACKS_ROUTE) else e
    }
}

private const val MAX_COUNT_BYTES = 4_096L
