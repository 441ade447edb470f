package app.teleplay.core.stream

import app.teleplay.core.Clock
import app.teleplay.core.api.Http
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Server
import app.teleplay.core.api.Ticket
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.errorResponse
import app.teleplay.core.testing.randomBytes
import app.teleplay.core.testing.readAll
import app.teleplay.core.testing.realClock
import app.teleplay.core.testing.remoteFile
import app.teleplay.core.testing.table
import app.teleplay.core.testing.test
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.launch
import kotlinx.coroutines.yield
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import org.junit.jupiter.api.assertThrows
import java.io.ByteArrayOutputStream
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicInteger

class RemoteFileTest {
    private val bytes = randomBytes(4)

    private fun withNodes(block: suspend (FakeNode, FakeNode) -> Unit) = test { FakeNode(bytes).use { first -> FakeNode(bytes).use { block(first, it) } } }

    private suspend fun RangeReader.readAll() = ByteArrayOutputStream().also { out -> read(0, bytes.size.toLong()) { out.write(it) } }.toByteArray()

    @TestFactory
    fun `the second node continues where the first one fails`() = table<Pair<Int, FakeNode.() -> Unit>>(
        "refused" to (0 to { close() }),
        "draining" to (0 to { respond = { errorResponse(503, "draining") } }),
        "a proxy's error" to (0 to { respond = { 502 to "<html>" } }),
        "a Wi-Fi's login page" to (0 to { respond = { 200 to "<html>" } }),
        "cut" to (1_000_000 to { cutAt = 1_000_000 }),
        "frozen before the first byte" to (0 to { freezeAt = 0 }),
        "frozen" to (1_000_000 to { freezeAt = 1_000_000 }),
    ) { _, (failsAt, fault) ->
        withNodes { first, second ->
            first.fault()
            val remote = remoteFile(first.file, listOf(first.origin, second.origin))
            assertArrayEquals(bytes, remote.readAll())
            assertEquals(second.origin, remote.node)
            assertTrue(second.requested.last() <= failsAt)
        }
    }

    @Test
    fun `the player's report goes to the node that sends the file, and may fail`() = withNodes { first, second ->
        val reports = CopyOnWriteArrayList<String>()
        first.respond = { errorResponse(503, "draining") }
        second.respond = { request -> errorResponse(404, "not_found").takeIf { request.requestMethod == "POST" && reports.add("${request.requestURI}") } }
        val remote = RemoteFile(first.file, Server(Http(), Nodes(listOf(first.origin, second.origin))), realClock) { Ticket("t", emptyList()) }
        assertEquals(null, remote.reportPlayer("playing"))
        remote.readAll()
        assertEquals("not_found", assertThrows<Problem> { remote.reportPlayer("stalled") }.code)
        assertEquals(listOf("/api/files/${first.file.id}/playing?ticket=t&state=stalled"), reports)
    }

    @Test
    fun `a single node is asked again at the same byte, until it sends nothing more`() = withNodes { node, _ ->
        node.cutAt = 1_000_000
        var received = 0
        val problem = assertThrows<Problem> { remoteFile(node.file, listOf(node.origin)).read(0, bytes.size.toLong()) { received += it.size } }
        assertEquals(Problem.Kind.Unavailable to received, problem.kind to node.requested.last())
        assertTrue(received > 1_000_000 - PIECE_BYTES)
    }

    @TestFactory
    fun `a failure that other nodes would share`() = table<Pair<Problem.Kind, FakeNode.() -> Unit>>(
        "deleted" to (Problem.Kind.Gone to { respond = { errorResponse(410, "file_missing") } }),
        "changed" to (Problem.Kind.Changed to { bytes = randomBytes(4, seed = 2) }),
        "no ticket is accepted" to (Problem.Kind.Unauthorized to { respond = { errorResponse(401, "unauthenticated") } }),
    ) { _, (kind, fault) ->
        withNodes { node, _ ->
            val remote = remoteFile(node.file, listOf(node.origin))
            node.fault()
            assertEquals(kind, assertThrows<Problem> { remote.readAll() }.kind)
        }
    }

    @Test
    fun `a ticket is renewed when it is refused and after three hours, and kept while the leader is away`() = withNodes { node, _ ->
        var now = 0L
        var tickets = 0
        val used = CopyOnWriteArrayList<String>()
        node.respond = { errorResponse(401, "token_expired").takeIf { _ -> it.requestURI.query.also(used::add) == "ticket=1" } }
        val remote = RemoteFile(node.file, Server(Http(), Nodes(listOf(node.origin))), { now }) {
            if (++tickets == 4) throw Problem.unreachable() else Ticket("$tickets", emptyList())
        }
        for (hours in listOf(0, 2, 3, 6)) {
            now = hours * 3_600_000L
            assertArrayEquals(bytes, remote.readAll())
        }
        assertEquals(listOf(1, 2, 2, 3, 3).map { "ticket=$it" }, used)
    }

    @Test
    fun `a connection that stays silent is replaced, and a node that stays silent is given up`() = withNodes { node, _ ->
        fun remote(silenceMs: Long) = RemoteFile(node.file, Server(Http(), Nodes(listOf(node.origin))), realClock, silenceMs) { Ticket("", emptyList()) }
        node.respond = { null.also { node.freezeAt = if (node.requested.isEmpty()) 1_000_000 else Int.MAX_VALUE } }
        assertArrayEquals(bytes, remote(silenceMs = 150).readAll())
        node.respond = { null }
        node.freezeAt = 0
        assertEquals(Problem.Kind.Unavailable, assertThrows<Problem> { remote(silenceMs = 5).readAll() }.kind)
    }

    @Test
    fun `a request that the node holds is not repeated`() = withNodes { node, _ ->
        val looks = AtomicInteger()
        // This clock stands still, so the node's word stays fresh. The reader looks at it after each silence.
        val clock = Clock { 0L.also { looks.incrementAndGet() } }
        val remote = RemoteFile(node.file, Server(Http(), Nodes(listOf(node.origin))), clock, silenceMs = 1) { Ticket("", emptyList()) }
        node.freezeAt = 0
        node.respond = { request -> (200 to "").takeIf { request.requestMethod == "POST" }?.also { request.responseHeaders.add("Held-For", "flood_wait") } }
        remote.ticket()
        assertEquals("flood_wait", remote.reportPlayer("loading"))
        coroutineScope {
            val reading = launch { remote.readAll() }
            while (looks.get() < 100 || node.requested.isEmpty()) yield()
            reading.cancel()
        }
        assertEquals(listOf(0), node.requested)
    }

    @Test
    fun `a node that says why it has no bytes is believed, also if another one is gone`() = withNodes { first, second ->
        first.respond = { errorResponse(504, "upstream_timeout") }
        second.cutAt = 0
        val remote = RemoteFile(first.file, Server(Http(), Nodes(listOf(first.origin, second.origin))), realClock, 60_000) { Ticket("", emptyList()) }
        assertEquals("upstream_timeout", assertThrows<Problem> { remote.readAll() }.code)
    }
}
