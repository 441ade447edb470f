package app.teleplay.core.player

import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.PlanTrack
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.SubtitleDelay
import app.teleplay.core.api.TrackPurpose
import app.teleplay.core.api.json
import app.teleplay.core.screen.SoundDialog
import app.teleplay.core.screen.SubtitlesDialog
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.History
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.seriesWork
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

private const val CORRECTED = "offset=-2.5; rate=1"
private const val NARRATION = "English · Audio description"

private val spanishFile = Subtitle(9, "Spanish", "es", url = "/api/subtitles/9/for/1")
private val usualPlan = Plan(
    listOf(PlanStep("direct")),
    audio = listOf(PlanTrack(language = "en"), PlanTrack(language = "en", purpose = TrackPurpose.Narration), PlanTrack(language = "de")),
    subtitles = listOf(PlanTrack("mov_text", "text", "de")),
    chosenAudio = 0,
)
private val spanishPlan = usualPlan.copy(chosenSubtitleFile = 9)

/** A film with three sound tracks, German subtitles and a Spanish file, whose corrected times have this [timing]. Without a [plan] no server responds. */
private class Viewing(var plan: Plan?, var timing: String = "", history: String = "{}") {
    val driver = Driver().send(AccountEvent.Restored(json.decodeFromString<History>(history), null))
    private var answered = 0
    private var files = emptyList<Subtitle>()
    private val selected = HashMap<Char, String>()
    private var delayMs = 0

    /** The engine's sound, subtitles and delay. */
    val playing: String get() = "${selected['a']} ${selected['s']} $delayMs"
    val sent: List<ChosenTracks> get() = driver.effectsOf<ServerEffect.ChooseTracks>().map { it.tracks }
    val path: String get() = files.single().path

    /** Does what the server and the engine do. */
    fun act(action: Driver.() -> Unit): Viewing = apply {
        driver.action()
        while (answered < driver.effects.size) {
            when (val effect = driver.effects[answered++]) {
                is ServerEffect.Prepare -> prepare(effect)
                is ServerEffect.ChooseTracks -> if (plan != null) driver.send(AccountEvent.TracksStored(effect.file, effect.tracks))
                is Load -> load(effect)
                is EngineCommand.SelectTrack -> select(effect.id)
                is EngineCommand.DelaySubtitles -> delayMs = effect.ms
                EngineCommand.HideSubtitles -> select("s-")
            }
        }
    }

    private fun prepare(request: ServerEffect.Prepare) {
        val planned = request.wish?.let { wish -> Planned(wish, plan?.let { it.copy(chosenAudio = wish.audio ?: it.chosenAudio) }) }
        driver.send(PlayerEvent.Prepared(request.file, listOf(spanishFile), planned))
    }

    private fun load(command: Load) {
        files = command.subtitles
        selected['s'] = "s-"
        select("a0")
    }

    private fun select(id: String) {
        selected[id[0]] = id
        fun tracks(kind: String, vararg languages: String) =
            languages.mapIndexed { index, language -> Track("$kind$index", TrackName(language), "", selected = "$kind$index" in selected.values) }
        val file = driver.playback.file.id
        driver.send(PlayerEvent.TracksFound(file, Tracks(tracks("a", "en", "en", "de"), tracks("s", "de", "es"))))
        if (id == "s1") driver.send(PlayerEvent.SubtitleRead(file, files.single().let { it.copy(timing = if (it.original) "" else timing) }))
    }

    fun play(file: MediaFile = film(1)) = act { send(PlayerEvent.Play(file, 0)) }

    fun subtitles(title: String) = act { open(SubtitlesDialog).tap(title) }

    fun delay(ms: Int) = act { send(PlayerEvent.DelaySubtitles(ms)) }

    /** The note of the menu, and its items about times. */
    fun times(): List<String> = driver.open(SubtitlesDialog).run { listOfNotNull(state.page.text) + titles.filter { it.startsWith("Use") } }
        .also { driver.send(AppEvent.Close) }
}

class RememberedTest {
    @TestFactory
    fun `a track's title and its purpose in the menu`() = table(
        """{"purpose":"narration"}""" to NARRATION,
        """{"purpose":"narration","title":"Descriptive"}""" to NARRATION,
        """{"purpose":"deaf","title":"[SDH]"}""" to "English · For deaf people",
        """{"purpose":"commentary","title":"Director's commentary"}""" to "English · Director's commentary",
        """{"purpose":"commentary","title":"Regie"}""" to "English · Regie · Commentary",
        """{"purpose":"karaoke","title":"SDH"}""" to "English · SDH",
    ) { track, expected ->
        val plan = usualPlan.copy(audio = listOf(json.decodeFromString<PlanTrack>(track).copy(language = "en")))
        assertEquals(listOf(expected), Viewing(plan).play().driver.open(SoundDialog).titles)
    }

    @Test
    fun `a film's tracks go to the server, and not to the other films of its folder`() {
        val viewing = Viewing(usualPlan).play().act { open(SoundDialog).tap(NARRATION) }.subtitles("Spanish")
        assertEquals(listOf(ChosenTracks(audio = 1), ChosenTracks(subtitleFile = 9)), viewing.sent)
        assertEquals("a0 s- 0", viewing.play().playing, "the plan decides")
        viewing.plan = null
        assertEquals(listOf("a1 s1 0", "a0 s- 0"), listOf(1, 2).map { viewing.play(film(it)).playing })
    }

    @TestFactory
    fun `the stored choices of earlier apps count for the kinds that the server lacks, and are not sent`() = table(
        "" to "a2 s1 0",
        "audio" to "a0 s1 0",
        "subtitle" to "a2 s- 0",
        "audio subtitle" to "a0 s- 0",
    ) { remembered, expected ->
        val tracks = """ "audio":{"language":"de"},"subtitle":{"language":"es"} """
        for (choice in listOf("{$tracks}", """{$tracks,"unsent":["Audio","Subtitle"]}""")) {
            val viewing = Viewing(usualPlan.copy(remembered = remembered.split(' ')), history = """{"choices":{"Video 0":$choice,"series harbour":$choice}}""")
            assertEquals(listOf(expected, expected), listOf(film(1), seriesWork.files[1]).map { viewing.play(it).playing })
            assertEquals(emptyList<ChosenTracks>(), viewing.sent)
        }
    }

    @Test
    fun `without a server, a film's own choice goes before an earlier app's, and is sent later`() {
        val viewing = Viewing(null, history = """{"choices":{"Video 0":{"audio":{"language":"de"},"subtitles_off":true}}}""")
        viewing.play().subtitles("Spanish").delay(1_000)
        val restarted = Viewing(null, history = json.encodeToString(viewing.driver.state.history))
        assertEquals(listOf("a2 s1 1000", "a2 s- 0"), listOf(1, 2).map { restarted.play(film(it)).playing })
        restarted.plan = usualPlan.copy(remembered = listOf("subtitle"), delays = listOf(SubtitleDelay(5.0, subtitleFile = 9)))
        assertEquals("a2 s1 1000", restarted.play().playing)
        assertEquals(listOf(ChosenTracks(subtitleFile = 9), ChosenTracks(delay = SubtitleDelay(1.0, subtitleFile = 9))), restarted.play().sent)
    }

    @Test
    fun `a download takes along what the server remembers`() {
        val plan = spanishPlan.copy(chosenAudio = 1, remembered = listOf("audio", "subtitle"), delays = listOf(SubtitleDelay(-2.0, null, 9, CORRECTED)))
        val viewing = Viewing(null, CORRECTED).act { send(AccountEvent.ChoicesFound(film(1), plan, listOf(spanishFile))) }
        assertEquals("a1 s1 -2000", viewing.play().playing)
    }

    @TestFactory
    fun `a delay holds only for its timing, with the times as they are and corrected`() = table(
        "" to listOf("a0 s1 1500", "a0 s1 0"),
        CORRECTED to listOf("a0 s1 0", "a0 s1 1500"),
        "offset=-9; rate=1" to listOf("a0 s1 0", "a0 s1 0"),
    ) { stored, expected ->
        val plan = spanishPlan.copy(delays = listOf(SubtitleDelay(1.5, subtitleFile = 9, timing = stored)))
        assertEquals(expected, listOf("", CORRECTED).map { Viewing(plan, it).play().playing })
    }

    @Test
    fun `each subtitle has its own delay, which a remote control sets and which is saved with its timing`() {
        val viewing = Viewing(spanishPlan, CORRECTED).play().act { open(SubtitlesDialog).press("Down Ok Ok Ok Back") }
        assertEquals("a0 s1 -2000", viewing.playing)
        assertEquals("a0 s0 50", viewing.subtitles("German").delay(50).playing)
        assertEquals("a0 s- 0", viewing.subtitles("Off").delay(50).playing)
        assertEquals("a0 s1 -2000", viewing.subtitles("Spanish").playing)
        val expected = listOf(-1.0, -2.0).map { """{"seconds":$it,"subtitle_file":9,"timing":"$CORRECTED"}""" } + """{"seconds":0.05,"subtitle":0}"""
        assertEquals(expected, viewing.sent.mapNotNull { it.delay }.map { json.encodeToString(it) })
    }

    @Test
    fun `the delay of another episode is offered, and applied only after a press`() {
        val plan = spanishPlan.copy(offeredDelays = listOf(SubtitleDelay(-2.0, subtitleFile = 9)))
        val viewing = Viewing(plan).play()
        assertEquals("a0 s1 0" to 2, viewing.playing to viewing.times().size)
        assertEquals("a0 s1 -2000" to 0, viewing.subtitles("Use the delay -2.00 s").playing to viewing.times().size)
        assertEquals(plan.offeredDelays, viewing.sent.map { it.delay })
        assertEquals(0, Viewing(plan, CORRECTED).play().times().count { "episode" in it })
    }

    @Test
    fun `the menu says that the times were corrected, and offers the original and the way back`() {
        val viewing = Viewing(spanishPlan, CORRECTED).play().delay(500)
        assertEquals(listOf("The times were corrected to fit the film.", "Use the original times") to spanishFile.url, viewing.times() to viewing.path)
        viewing.subtitles("Use the original times")
        assertEquals(listOf("a0 s1 0", "/api/subtitles/9", "Use the corrected times"), listOf(viewing.playing, viewing.path, viewing.times().last()))
        val otherDevice = Viewing(spanishPlan.copy(delays = listOfNotNull(viewing.sent.last().delay)), CORRECTED).play()
        assertEquals("/api/subtitles/9", otherDevice.path)
        assertEquals("a0 s1 500" to spanishFile.url, otherDevice.subtitles("Use the corrected times").playing to otherDevice.path)
    }
}
