package app.teleplay.core.screen

import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.initialState
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.sampleChild
import app.teleplay.core.testing.sampleFamily
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNotNull
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class SettingsTest {
    private val address = "http://192.168.1.5:8000/app"

    @Test
    fun `the layout can be changed, and the choice overrides the device at the next start`() {
        val driver = Driver(isTv = false).open(SettingsScreen).tap("Layout").tap("Television")
        assertEquals(true to Driver().state.columns, driver.state.run { isTv to columns })
        assertTrue(initialState(false, listOf(sampleAccount), driver.state.preferences).isTv)
        assertFalse(driver.tap("Layout").tap("Phone or tablet").state.isTv)
    }

    @Test
    fun `a newer app is announced once, and Settings installs it`() {
        val tv = Driver().open(SettingsScreen)
        assertFalse("Update the app" in tv.titles)
        assertTrue(tv.state.page.rows.flatMap { it.items }.any { it.detail == address })
        assertNotNull(tv.send(AccountEvent.AppOffered("2.0")).state.notice)
        assertNull(tv.wait(60_000).send(AccountEvent.AppOffered("2.0")).state.notice)
        assertEquals(listOf(ServerEffect.UpdateApp), tv.tap("Update the app").effects)
    }

    @Test
    fun `a child is not told of updates, and cannot change how the device starts`() {
        val driver = Driver(false, listOf(sampleFamily.copy(profile = sampleChild))).tap("Mia").send(AccountEvent.AppOffered("2.0")).open(SettingsScreen)
        assertNull(driver.state.notice)
        assertEquals(emptyList<String>(), driver.titles.filter { it in setOf("Update the app", "Layout", "Ask who is watching") })
    }

    @Test
    fun `About can be opened without a login`() = assertEquals(listOf(ShowAbout), Driver(accounts = emptyList()).tap("About").effects)

    @Test
    fun `a quality lasts for later films, and mobile data has its own`() {
        val driver = Driver(isTv = false).open(SettingsScreen).tap("Quality on mobile data").tap("480p")
        fun qualityOn(wifi: Boolean) = driver.send(PlayerEvent.Stop, AppEvent.Network(true, wifi)).play(film(1)).playback.ladder.wish.quality
        assertNull(qualityOn(wifi = true))
        driver.send(PlayerEvent.ChooseQuality(720))
        assertEquals(480 to 720, qualityOn(wifi = false) to qualityOn(wifi = true))
    }
}
