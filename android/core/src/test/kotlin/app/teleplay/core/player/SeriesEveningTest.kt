package app.teleplay.core.player

import app.teleplay.core.api.Change
import app.teleplay.core.api.Content
import app.teleplay.core.api.EpisodeNumber
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.PlanTrack
import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.api.Query
import app.teleplay.core.api.Skippable
import app.teleplay.core.api.Wish
import app.teleplay.core.run.nextEpisodeAmong
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.screen.titles
import app.teleplay.core.screen.workCard
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.filmWork
import app.teleplay.core.testing.seriesWork
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class SeriesEveningTest {
    private val episodes = seriesWork.files.filter { it.season == 1 }
    private val intro = Skippable(Skippable.INTRO, 60.0, 150.5)
    private val creditsBeforeScene = Skippable(Skippable.CREDITS, 2_300.0, 2_400.0)
    private val lastCredits = Skippable(Skippable.CREDITS, 2_500.0, 2_698.0)

    private fun Driver.found(vararg skips: Skippable) = playback.file.id.let { id ->
        send(PlayerEvent.ChaptersFound(id, emptyList(), skips.toList()), PlayerEvent.NextFound(id, episodes.find { it.id == id + 1 }))
    }

    private fun watching(settings: PlaybackSettings = PlaybackSettings()) =
        Driver().send(AccountEvent.SettingsFound(settings)).play(episodes[0]).found(intro, creditsBeforeScene, lastCredits)

    /** A number is a position in seconds. */
    private fun Driver.follow(steps: String) = steps.split(' ').fold(this) { _, step ->
        when (step) {
            "wait" -> wait(10_000)
            "end" -> status(2_700_000, Phase.Ended)
            else -> step.toLongOrNull()?.let { status(it * 1_000) } ?: press(step)
        }
    }

    @TestFactory
    fun `the buttons of the intro and the credits, and where they lead`() = table(
        "59 wait" to "E1 at 59000",
        "60 Ok" to "E1 at 150500",
        "60 Right wait" to "E1 at 70000",
        "2300 wait" to "E1 at 2300000",
        "2300 Ok 2400 wait" to "E1 at 2400000",
        "2300 Right Ok" to "E2 at 0, watched",
        "2300 Right 2400 2500 Ok" to "E2 at 0, watched",
        "2000 Next" to "E2 at 0",
        "2500 wait" to "E2 at 0, watched",
        "2500 Pause 2500 wait" to "E1 at 2500000",
        "2500 Menu 2501 wait" to "E1 at 2501000",
        "2500 Left wait" to "E1 at 2490000",
        "2500 Right Ok 2501 wait" to "E1 at 2501000",
        "2500 Right Ok end wait" to "E2 at 0, watched",
    ) { steps, expected ->
        val driver = watching().follow(steps)
        val watched = driver.effectsOf<ServerEffect.SaveProgress>().lastOrNull()?.report?.completed == true
        assertEquals(expected, driver.playback.run { "E${file.episode} at $positionMs" } + if (watched) ", watched" else "")
    }

    @Test
    fun `the credits of a film start no countdown to another video`() {
        val driver = Driver().play(film(1)).found(Skippable(Skippable.CREDITS, 5_700.0, 6_000.0)).send(PlayerEvent.NextFound(1, film(2)))
        assertEquals(listOf("Skip credits"), driver.follow("5700 wait").titles)
    }

    @TestFactory
    fun `autoplay stops before a missing episode, and the user can start the later one`() = table("S1 E2" to 1, "E2" to null) { name, season ->
        fun beforeGap() = watching().send(PlayerEvent.NextFound(101, episodes[2].copy(missingBefore = EpisodeNumber(season, 2))))
        assertEquals(null, beforeGap().follow("60").state.page.text)
        val driver = beforeGap().follow("2500 wait")
        assertEquals("$name is missing." to "Play S1 E3", driver.state.page.text to driver.focused)
        assertEquals(1, driver.effectsOf<ServerEffect.FindNext>().size, "it may have arrived")
        assertEquals(null, driver.follow("Right Ok").state.page.text)
        assertEquals("$name is missing.", driver.follow("end wait").state.page.rows.single().title)
        assertEquals(listOf(3, 3), listOf(driver, beforeGap().follow("2500")).map { it.press("Ok").playback.file.episode })
    }

    /** The numbers are the start of each chapter, and then the duration. */
    @TestFactory
    fun `chapters that cover much of a video are no skips`() = table(
        "0 Intro 40 Credits 1420" to "intro 0-40",
        "0 A 60 Credits 700 B 1420" to "",
        "0 Intro 280 A 290" to "",
        "0 Intro 50 A 60" to "",
        "0 A 900 Outro 1420" to "",
        "0 A 5500 Credits 7200" to "",
        "0 A 600 Credits 1300 B 7200" to "",
        "0 OP1 250 OP2 500 A 7200" to "",
        "0 A 720 ED 950 Outro 1200 Credits 1420" to "",
        "0 Intro 90 Credits 180" to "",
        "0 A 4680 Credits 5400" to "credits 4680-5400",
        "0 A 100 Outro 1330 Credits 1420" to "credits 1330-1420",
        "0 OP 30 A 200 ED 290" to "intro 0-30, credits 200-290",
        "0 Intro 40 A 60 Credits 700 B 0" to "intro 0-40",
        "0 Recap 600 A 2700" to "",
        "0 Recap 60 A 2700" to "recap 0-60",
    ) { video, expected ->
        val words = video.split(' ')
        val chapters = words.dropLast(1).chunked(2) { (start, title) -> Chapter(start.toLong() * 1_000, title) }
        assertEquals(expected, skipsOf(chapters, words.last().toDouble()).joinToString { "${it.kind} ${it.start.toInt()}-${it.end.toInt()}" })
    }

    @Test
    fun `an intro is skipped automatically only once, and credits never`() {
        val driver = watching(PlaybackSettings(skipIntros = true)).follow("59 60 151 70 2300")
        assertEquals(listOf(EngineCommand.SeekTo(150_500)), driver.effectsOf<EngineCommand>())
    }

    @Test
    fun `the player asks for skips often, then rarely, and not when it has both kinds`() {
        val driver = Driver().play(episodes[0]).found(intro)
        fun requestsIn(minutes: Int): Int {
            driver.effects.clear()
            repeat(minutes * 6) { driver.follow("wait 200") }
            return driver.effectsOf<ServerEffect.FindChapters>().size
        }
        assertEquals(18 to 5, requestsIn(3) to requestsIn(5))
        driver.found(intro, lastCredits)
        assertEquals(0, requestsIn(5))
    }

    @TestFactory
    fun `the episode after which the player asks whether somebody is still watching`() = table("no key" to 3, "a key in episode 3" to 5) { case, last ->
        val driver = watching()
        for (number in 1 until last) {
            if (number == 3 && case != "no key") driver.press("Up")
            driver.follow("2500 wait").load().found(lastCredits)
        }
        driver.follow("2500 wait end wait")
        assertEquals(last to "Still watching?", driver.playback.file.episode to driver.state.page.rows.single().title)
        assertEquals(last + 1 to 0, driver.press("Ok").playback.run { file.episode to unattended })
    }

    @Test
    fun `a child without autoplay gets the offer but no countdown, and cannot switch it on`() {
        val driver = watching(PlaybackSettings(autoplay = false, canChangeAutoplay = false))
        assertEquals("Next episode", driver.follow("2500 wait").focused)
        assertEquals(1, driver.follow("end wait").playback.file.episode)
        driver.press("Back").open(SettingsScreen).tap("Play the next episode").tap("Skip intros automatically")
        assertEquals(listOf(ServerEffect.ChangeSettings(skipIntros = true)), driver.effectsOf<ServerEffect.ChangeSettings>())
    }

    @Test
    fun `autoplay that is stored as off on this device stays off until the user switches it on`() {
        val driver = Driver().open(SettingsScreen)
            .send(AppEvent.SetPreferences(Preferences(playNextEpisode = false)), AccountEvent.SettingsFound(PlaybackSettings()))
        assertEquals(false to true, driver.state.autoplay to driver.tap("Play the next episode").state.autoplay)
        assertEquals(listOf(true, false), driver.tap("Play the next episode").effectsOf<ServerEffect.ChangeSettings>().map { it.autoplay })
    }

    @Test
    fun `the player names the episode, and lists each episode of its season once`() {
        val triple = episodes[0].run { copy(work = work?.copy(lastEpisode = 3)) }
        val files = listOf(triple, episodes[3].copy(id = 9), episodes[3].copy(versionOf = 9), episodes[4].copy(startAt = 90), seriesWork.files.last())
        val driver = Driver { Content(works = listOf(seriesWork.copy(files = files))) }.play(episodes[3])
        assertEquals("Harbour" to "S1 E4 · The Ferry", driver.send(PlayerEvent.EpisodeTitleFound(104, "The Ferry")).playback.titles)
        assertEquals(listOf("S1 E1–3 · Tide 1", "S1 E4 · Tide 4", "S1 E5 · Tide 5"), driver.press("Down").tap("Episodes").titles)
        assertEquals(105 to 90_000L, driver.press("Down Ok").playback.run { file.id to positionMs })
    }

    @Test
    fun `without the server, the next download follows a file with several episodes or a date, but no gap`() {
        val triple = episodes[0].run { copy(work = work?.copy(lastEpisode = 3)) }
        val downloads = listOf(episode(123_100), episode(4))
        assertEquals(listOf(4, null, 123_100), listOf(triple, episode(1), episode(31_501)).map { nextEpisodeAmong(downloads, it)?.episode })
    }

    @Test
    fun `cards leave Continue watching and Next up`() {
        val driver = Driver().tap("Film 1", menu = true).tap("Remove from Continue watching").tap("Harbour · S1 E2", menu = true).tap("Remove from Next up")
        assertEquals(listOf(1, 102), driver.effectsOf<ServerEffect.Apply>().map { (it.change as Change.Dismiss).file.id })
        assertEquals(listOf(2), driver.state.content(Query.Home)?.run { continueWatching + nextUp }?.map { it.id })
    }

    @Test
    fun `a second viewing has a position beside its mark, and a short look has none`() {
        val watched = film(1).copy(completed = true)
        fun after(steps: String) = Driver { Content(recent = listOf(watched)) }.play(watched).follow(steps).state.content(Query.Home)?.recent?.single()
        assertEquals(watched to watched.copy(startAt = 1_500), after("40 Stop") to after("1500 Stop"))
        assertEquals(listOf(1, 0), listOf(watched, film(1)).map { Driver().send(PlayerEvent.Play(it, 0)).effectsOf<ServerEffect.BeginLook>().size })
        assertEquals(0.25f, workCard(filmWork(1).copy(watched = true, play = watched.copy(startAt = 1_500))).progress)
    }

    @TestFactory
    fun `tracks beside the film are asked from the server, and are not taken for those inside it`() =
        table("Sound" to Wish(audio = 1), "Subtitles" to Wish(subtitle = 1)) { menu, wish ->
            fun PlanTrack.andOneBeside() = listOf(this, copy(title = "Beside", external = true))
            val plan = Plan(
                listOf(PlanStep("direct"), PlanStep("picture", version = "1080-stereo0")),
                audio = PlanTrack("ac3", language = "en").andOneBeside(),
                subtitles = PlanTrack("vobsub", "picture", "en").andOneBeside(),
                chosenAudio = 0,
            )
            val found = Tracks(listOf(Track("sound", TrackName("en"), "", selected = true)), listOf(Track("text", TrackName("en"), "")))
            val driver = Driver().send(PlayerEvent.Play(film(1), 0), PlayerEvent.Prepared(film(1), emptyList(), Planned(Wish(), plan)))
            driver.send(PlayerEvent.TracksFound(1, found))
            assertEquals(listOf("sound", null, "text", null), driver.playback.run { audioTracks + subtitleTracks }.map { it.id })
            assertEquals(wish, driver.tap(menu).tap("English · Beside").effectsOf<ServerEffect.Prepare>().last().wish)
        }
}
