package app.teleplay.core.api

import app.teleplay.core.store.Outbox
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.errorResponse
import app.teleplay.core.testing.film
import app.teleplay.core.testing.sampleChild
import app.teleplay.core.testing.table
import app.teleplay.core.testing.test
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.test.advanceTimeBy
import kotlinx.coroutines.test.runCurrent
import kotlinx.coroutines.test.runTest
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.io.TempDir
import java.io.File
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicInteger

@OptIn(ExperimentalCoroutinesApi::class)
class SessionTest {
    private val node = FakeNode(ByteArray(1))
    private val refreshes = AtomicInteger()
    private val stored = CopyOnWriteArrayList<Tokens>()
    private var ended = false

    @AfterEach
    fun close() = node.close()

    private fun session(vararg refresh: Pair<Int, String>, bot: String = "bot"): Session {
        refreshes.set(0)
        node.respond = {
            when {
                it.requestURI.path == "/api/auth/refresh" -> refresh[refreshes.getAndIncrement()]
                it.requestURI.path == "/api/auth/bot/info" -> 200 to """{"username":"$bot"}"""
                it.requestHeaders.getFirst("Authorization") == "Bearer new" -> 200 to "{}"
                else -> errorResponse(401, "token_expired")
            }
        }
        return Session(Server(Http(), Nodes(listOf(node.origin))), "bot", Tokens("old", "first"), { stored += it.tokens }, { ended = true })
    }

    @Test
    fun `twenty requests with an expired token cause one refresh`() = test {
        val session = session(200 to """{"access_token":"new","refresh_token":"second"}""")
        List(20) { async { session.send(Call("GET", "/api/files")) } }.awaitAll()
        assertEquals(1 to listOf(Tokens("new", "second")), refreshes.get() to stored)
    }

    @TestFactory
    fun `only the server's own 401 ends the login`() = table(
        "ended session" to (errorResponse(401, "session_revoked") to true),
        "no leader" to (errorResponse(503, "no_leader") to false),
        "a proxy's password page" to (401 to "<html>" to false),
    ) { _, (response, ends) ->
        ended = false
        assertThrows<Problem> { runBlocking { session(response).send(Call("GET", "/api/files")) } }
        assertEquals(ends, ended)
    }

    @Test
    fun `a node without a leader is passed over, and its text is shown if no other node responds`() = test {
        node.respond = { errorResponse(503, "no_leader") }
        FakeNode(ByteArray(1)).use { other ->
            suspend fun ask(vararg nodes: FakeNode) = Server(Http(), Nodes(nodes.map { it.origin })).send(Call("POST", "/api/folders")).decodeToString()
            other.respond = { 200 to "{}" }
            assertEquals("{}", ask(node, other))
            other.respond = { 502 to "<html>" }
            assertEquals("It is no_leader.", assertThrows<Problem> { ask(node, other) }.shownMessage)
            assertEquals("It is no_leader.", assertThrows<Problem> { ask(other, node) }.shownMessage)
        }
    }

    @Test
    fun `the nodes of another house are left out`() = test {
        val session = session()
        node.respond = { 200 to """[{"url":"http://a","site":"cabin"},{"url":"http://b","site":"town"},{"url":"http://c","site":"cabin"}]""" }
        assertEquals(listOf("http://a", "http://c"), Library(session).nodes())
    }

    @TestFactory
    fun `the steps of a login, by the server's responses`() = table(
        "pending pending done" to "code 1, done",
        "code_expired done" to "code 1, code 2, done",
        "access_denied" to "code 1, refused",
        "no_leader done" to "code 1, failed, code 1, done",
        "slow_down done" to "code 1, done",
    ) { responses, expected ->
        runTest {
            val next = responses.split(' ').iterator()
            var codes = 0
            fun respond(call: Call) = when (val response = if (call.path.endsWith("generate")) "code" else next.next()) {
                "code" -> """{"code":"${++codes}","device_code":"x","match":"7","expires_in":600,"interval":2}"""
                "pending" -> """{"status":"pending"}"""
                "done" -> """{"user":{"id":1},"access_token":"a","refresh_token":"r"}"""
                else -> throw Problem(Problem.Kind.Gone, response, response)
            }
            val steps = Login({ respond(it).encodeToByteArray() }, "Test", { testScheduler.currentTime }).steps().distinctUntilChanged().toList()
            assertEquals(expected, steps.joinToString { if (it is LoginStep.Waiting) "code ${it.code.code}" else it::class.simpleName.orEmpty().lowercase() })
        }
    }

    @Test
    fun `the outbox keeps the last position of each file over a restart, and drops what the server refuses`(@TempDir directory: File) = runTest {
        val file = File(directory, "outbox.json")
        fun report(id: Int, position: Double) = Report(id, position, null, null, "")
        val offline = Outbox(file) { throw Problem.unreachable() }
        listOf(report(1, 10.0), report(2, 20.0), report(3, 5.0), report(1, 30.0)).forEach(offline::add)
        launch { offline.run {} }.also { advanceTimeBy(60_000) }.cancelAndJoin()
        val sent = ArrayList<Report>()
        val restarted = Outbox(file) { if (it.fileId == 3) throw Problem(Problem.Kind.Gone, "") else sent += it }
        assertEquals(30, restarted.withPending(film(1)).startAt)
        launch { restarted.run {} }.also { runCurrent() }.cancelAndJoin()
        assertEquals(listOf(report(2, 20.0), report(1, 30.0)) to "[]", sent to file.readText())
    }

    @Test
    fun `a refresh whose response is lost is repeated`() = test {
        session(502 to "<html>", 200 to """{"access_token":"new","refresh_token":"second"}""").send(Call("GET", "/api/files"))
        assertEquals(listOf(Tokens("new", "second")), stored)
    }

    /** A login whose profile on the server is [serverHas], and whose only valid token is named after that. Returns the tokens of all reports. */
    private fun profileNode(serverHas: Profile?, switchFails: () -> Pair<Int, String>? = { null }): List<String> {
        var current = serverHas
        val reports = CopyOnWriteArrayList<String>()
        fun grant() = 200 to json.encodeToString(Grant("of-${current?.name}", "next", User(1, profile = current)))
        node.respond = {
            val token = it.requestHeaders.getFirst("Authorization").orEmpty().removePrefix("Bearer ")
            when {
                it.requestURI.path == "/api/auth/bot/info" -> 200 to """{"username":"bot"}"""
                it.requestURI.path == "/api/auth/refresh" -> grant()
                token != "of-${current?.name}" -> errorResponse(401, "token_expired")
                it.requestURI.path == "/api/auth/profile" -> switchFails() ?: run { current = sampleChild }.let { grant() }
                else -> (200 to "{}").also { reports += token }
            }
        }
        return reports
    }

    private fun sessionOf(profile: Profile?, token: String) = Session(Server(Http(), Nodes(listOf(node.origin))), "bot", Tokens(token, "first"), {
    }, {}, profile)

    private val report = Call("POST", "/api/tv/progress")

    @Test
    fun `a session sends nothing after its login has switched to another profile, also if the response was lost`() = test {
        val reports = profileNode(serverHas = null)
        val (switched, unaware) = List(2) { sessionOf(null, "of-null") }
        switched.switchProfile(sampleChild.id, null)
        for (session in listOf(switched, unaware)) assertEquals("other_profile", assertThrows<Problem> { session.send(report) }.code)
        assertEquals(emptyList<String>(), reports)
    }

    @Test
    fun `a switch without a refresh token keeps the earlier one`() = test {
        node.respond = { 200 to """{"access_token":"new"}""" }
        var kept: Tokens? = null
        Session(Server(Http(), Nodes(listOf(node.origin))), "bot", Tokens("old", "first"), { kept = it.tokens }, {}).switchProfile(null, "2468")
        assertEquals(Tokens("new", "first"), kept)
    }

    @Test
    fun `a request of a locked login may be tried again`() = test {
        node.respond = { errorResponse(403, "login_locked") }
        assertEquals(Problem.Kind.Unavailable, assertThrows<Problem> { sessionOf(null, "of-null").send(report) }.kind)
    }

    @Test
    fun `a child's session narrows the login before its first request, and never uses the adult's token`() = test {
        val failures = ArrayDeque(listOf(errorResponse(503, "no_leader"), errorResponse(404, "not_found")))
        val reports = profileNode(serverHas = null) { failures.removeFirstOrNull() }
        val session = sessionOf(sampleChild, "")
        assertEquals(listOf("no_leader", "other_profile"), List(2) { assertThrows<Problem> { session.send(report) }.code })
        sessionOf(sampleChild, "").send(report)
        assertEquals(listOf("of-Mia"), reports)
    }

    @Test
    fun `another server at the same address gets no refresh token, and does not end the login`() = test {
        assertThrows<Problem> { session(errorResponse(401, "unauthenticated"), bot = "other_bot").send(Call("GET", "/api/files")) }
        assertEquals(0 to false, refreshes.get() to ended)
    }
}
