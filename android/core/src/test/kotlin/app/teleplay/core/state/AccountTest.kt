package app.teleplay.core.state

import app.teleplay.core.api.Query
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.ServerEvent
import app.teleplay.core.store.Account
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.sampleHome
import app.teleplay.core.testing.sampleServer
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class AccountTest {
    private val other = Account(ServerAddress("https://films.example.org", "other_bot"), 2, "Guest")

    @Test
    fun `TV10 - two presses of OK switch to another account, and nothing of the first one stays on screen`() {
        val driver = Driver(accounts = listOf(sampleAccount, other)) { null }.answer(Query.Home, sampleHome).press("Up Right Right Right Right Right Ok Ok")
        assertEquals(other, driver.state.account)
        assertEquals(listOf(AccountEffect.Connect(other)), driver.effectsOf<AccountEffect>())
        assertFalse("Film 1" in driver.titles)
    }

    @Test
    fun `the position of a song is saved for the account that has played it`() {
        val driver = Driver(accounts = listOf(sampleAccount, other)).play(song(1), 9_000).press("Back").send(AccountEvent.Switch(other))
        assertEquals(listOf("SaveProgress", "Stop", "Connect"), driver.effects.map { it::class.simpleName })
    }

    @Test
    fun `a session that has ended leads to the login, and keeps the downloads`() {
        val driver = Driver().play(film(1)).send(AccountEvent.SessionEnded)
        assertEquals(LoginScreen(sampleServer), driver.state.top.screen)
        assertTrue(AccountEffect.Forget(sampleAccount, everything = false) in driver.effects)
    }

    @Test
    fun `the nodes of one server are listed once`() {
        val secondNode = sampleServer.copy(origin = "http://192.168.1.6:8000")
        val driver = Driver(accounts = emptyList()).send(ServerEvent.Found(sampleServer), ServerEvent.Found(secondNode))
        assertEquals(listOf("@teleplay_bot", "Type an address", "About"), driver.titles)
        assertEquals(LoginScreen(sampleServer), driver.press("Ok").state.top.screen)
    }

    @TestFactory
    fun `a link opens a server or a film`() = table(
        "teleplay://server?address=https%3A%2F%2Ffilms.example.org" to "Connecting to https://films.example.org…",
        "teleplay://server?address=javascript:alert(1)" to "notice",
        playLink(sampleAccount, 7) to "play 7",
        playLink(other, 7) to "notice",
        "teleplay:" to "notice",
    ) { link, expected ->
        val driver = Driver().send(AccountEvent.OpenLink(link))
        val played = driver.effectsOf<ServerEffect.Play>().singleOrNull()?.let { "play ${it.fileId}" }
        assertEquals(expected, played ?: driver.state.notice?.let { "notice" } ?: driver.state.page.row("message")?.title)
    }

    @Test
    fun `P4 - a shared file above Telegram's limit is refused before anything is sent`() {
        assertEquals(listOf("Close"), Driver(isTv = false).send(AccountEvent.Shared(listOf(1, 5_000_000_000))).titles)
        assertTrue(DeviceEffect.SendToTelegram in Driver(isTv = false).send(AccountEvent.Shared(listOf(1, null))).tap("Open Telegram").effects)
    }
}
