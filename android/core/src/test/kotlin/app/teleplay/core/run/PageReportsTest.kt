package app.teleplay.core.run

import app.teleplay.core.api.Http
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Server
import app.teleplay.core.api.Session
import app.teleplay.core.api.Tokens
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.store.Account
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.sampleChild
import app.teleplay.core.testing.sampleFamily
import app.teleplay.core.testing.test
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.channels.Channel
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

class PageReportsTest {
    private val node = FakeNode(ByteArray(1))
    private val requests = Channel<String>(Channel.UNLIMITED)
    private val events = Channel<Event>(Channel.UNLIMITED)

    @AfterEach
    fun close() = node.close()

    private fun CoroutineScope.follow(state: AppState, locked: Boolean) {
        node.respond = {
            requests.trySend(it.requestBody.readBytes().decodeToString())
            200 to if (it.requestURI.path == "/api/auth/lock") """{"locked":$locked}""" else """{"access_token":"new"}"""
        }
        val session = Session(Server(Http(), Nodes(listOf(node.origin))), "bot", Tokens("old", "first"), {}, {})
        PageReports(session, this, { state }, { events.trySend(it) }).follow(state)
    }

    private fun opened(account: Account, isTv: Boolean = true) = Driver(isTv, listOf(account)).send(ProfileEvent.Enter(null))

    @Test
    fun `a television that asks who is watching wants the lock, and a private phone does not`() = test {
        follow(Driver(true, listOf(sampleFamily)).state, locked = false)
        assertEquals("""{"auto_lock":true,"open":false}""", requests.receive())
        follow(opened(sampleFamily).send(AppEvent.Visible(false)).state, locked = false)
        follow(opened(sampleFamily, isTv = false).state, locked = false)
        assertEquals("""{"auto_lock":false,"open":true}""", requests.receive())
    }

    @Test
    fun `a locked adult is asked who is watching`() = test {
        follow(opened(sampleFamily).state, locked = true)
        assertEquals(ProfileEvent.Ask, events.receive())
    }

    @Test
    fun `a locked child continues in its profile`() = test {
        follow(opened(sampleFamily.copy(profile = sampleChild, watchOnly = true)).state, locked = true)
        assertEquals(LibraryEvent.Refresh, events.receive())
        assertEquals(listOf("""{"auto_lock":true,"open":true}""", """{"profile_id":${sampleChild.id}}"""), List(2) { requests.receive() })
    }
}
