package app.teleplay.core.screen

import app.teleplay.core.api.ServerAddress
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.sampleFamily
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class UpdateServerTest {
    private val needsUpdate = AccountEvent.ServerChecked(needsUpdate = true)
    private val Driver.asksForUpdate get() = state.page.row("message")?.title == "Update the server"

    @Test
    fun `the page takes the place of the library, until the server was updated`() {
        val driver = Driver().tap("Library").send(needsUpdate).press("Search")
        assertTrue(driver.asksForUpdate)
        assertEquals(listOf("Home", "Settings", "Parent", "Try again", "Choose another server", "Log out"), driver.titles)
        assertEquals(ServerEffect.CheckServer, driver.press("Ok").effects.last())
        val version = driver.state.version
        assertEquals("Film 1" to version + 1, driver.send(AccountEvent.ServerChecked(needsUpdate = false)).run { titles.find { "1" in it } to state.version })
    }

    @Test
    fun `a download plays, and a film that plays continues`() {
        val driver = Driver(isTv = false).send(AppEvent.DownloadsChanged(listOf(Download(film(3), DownloadState.Done))), needsUpdate)
        assertEquals(3, driver.tap("Open downloads").tap("Film 3").playback.file.id)
        assertEquals(PlayerScreen, Driver().play(film(1)).send(needsUpdate).state.top.screen)
    }

    @Test
    fun `the remote control leads to another server, which does not get the page`() {
        val other = sampleAccount.copy(ServerAddress("http://192.168.1.6:8000", "other_bot"), name = "Neighbour")
        val driver = Driver(accounts = listOf(sampleAccount, other)).send(needsUpdate).press("Right Ok")
        assertEquals(listOf("Neighbour", "Add a person", "Add a server"), driver.titles)
        assertFalse(driver.press("Ok").asksForUpdate)
    }

    @Test
    fun `the page does not lead around the PIN`() {
        assertEquals(ProfilesScreen(), Driver(accounts = listOf(sampleFamily)).send(needsUpdate).state.top.screen)
        val phone = Driver(isTv = false, listOf(sampleFamily)).send(needsUpdate)
        assertTrue(phone.tap("Log out").tap("Log out").state.top.screen is PinScreen)
    }
}
