package app.teleplay.core.player

import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.screen.titles
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class SavedPlaceTest {
    private val onlyDirect = Plan(listOf(PlanStep("direct")), advice = "Install ffmpeg.")
    private val converting = Plan(listOf(PlanStep("direct"), PlanStep("picture", version = "480-stereo0")))
    private val unseekable = PlayerEvent.TracksFound(1, Tracks(seekable = false))
    private val noSound = PlayerEvent.TracksFound(1, Tracks(listOf(Track("a", TrackName(), "DTS", supported = false))))

    private val Driver.saved get() = effectsOf<ServerEffect.SaveProgress>().map { it.report.position.toInt() }
    private val Driver.loads get() = effectsOf<Load>().map { "${it.version} ${it.startMs / 1_000}" }

    private fun Driver.answer(plan: Plan?) =
        send(PlayerEvent.Prepared(film(1), emptyList(), effectsOf<ServerEffect.Prepare>().last().wish?.let { Planned(it, plan) }))

    private fun resumed(plan: Plan) = Driver().send(PlayerEvent.Play(film(1), 60_000)).answer(plan)

    private fun downloaded(wifi: Boolean = false) = Driver(isTv = false).send(AppEvent.Network(online = true, wifi))
        .send(AppEvent.DownloadsChanged(listOf(Download(film(1), DownloadState.Done))), PlayerEvent.Play(film(1), 60_000)).answer(null)

    @Test
    fun `a film in which the engine cannot seek continues with the next step`() {
        val driver = resumed(converting).send(unseekable).status(0).answer(converting)
        assertEquals(listOf("null 60", "480-stereo0 60") to emptyList<Int>(), driver.loads to driver.saved)
    }

    @Test
    fun `it still plays if the converter is busy or fails`() {
        for (failure in listOf(Failure.Upstream("No room.", converterBusy = true), Failure.NotConverted("Damaged."))) {
            val driver = resumed(converting).send(unseekable).answer(converting).send(PlayerEvent.Failed(1, failure)).answer(converting)
            assertEquals(listOf(60), driver.send(unseekable).status(0).press("Stop").saved)
            assertEquals(listOf("null 60", "480-stereo0 60", "null 60"), driver.loads)
        }
    }

    @Test
    fun `without another step it says so, refuses seeks, and keeps the place until it has played that far`() {
        val driver = resumed(onlyDirect).send(unseekable).status(0)
        assertEquals("This device can play this file only from its beginning. Install ffmpeg.", driver.state.notice?.text)
        driver.press("Right").send(PlayerEvent.SeekTo(90_000)).wait(20_000).status(20_000).status(61_000)
        assertEquals(listOf(60, 61) to emptyList<Effect>(), driver.saved to driver.effectsOf<EngineCommand.SeekTo>())
        assertEquals(61, driver.status(0).press("Stop").saved.last(), "the engine has begun again")
    }

    @Test
    fun `a seek is saved only when it has arrived`() {
        fun seeking() = Driver().play(film(1), 60_000).send(PlayerEvent.SeekTo(900_000)).status(900_000, Phase.Buffering)
        assertEquals(listOf(900), seeking().status(900_000).saved)
        assertEquals(listOf(60), seeking().send(PlayerEvent.Failed(1, Failure.Unreadable), PlayerEvent.Stop).saved)
    }

    @Test
    fun `a download asks for no plan, unless it has no sound or cannot seek`() {
        assertEquals(listOf(null), downloaded().effectsOf<ServerEffect.Prepare>().map { it.wish })
        assertEquals(listOf("null 60"), downloaded(wifi = false).send(unseekable).answer(converting).loads)
        for (driver in listOf(downloaded().send(noSound), downloaded(wifi = true).send(unseekable))) {
            assertEquals(listOf("null 60", "480-stereo0 60"), driver.answer(converting).loads)
            assertEquals("null 60", driver.send(PlayerEvent.Failed(1, Failure.Network)).answer(null).loads.last(), "the server has gone")
        }
    }

    @Test
    fun `without the server such a download can play without sound`() {
        assertTrue("Play without sound" in downloaded().send(noSound).answer(null).send(noSound).titles)
        assertTrue("Play without sound" in downloaded().send(AppEvent.Network(online = false, wifi = false), noSound).titles)
    }

    @Test
    fun `another player gets the place that could not be resumed`() {
        val driver = resumed(onlyDirect).send(unseekable).status(5_000).send(PlayerEvent.OpenElsewhere)
        assertEquals(60_000, driver.effectsOf<ServerEffect.OpenElsewhere>().single().positionMs)
    }
}
