package app.teleplay.core.player

import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.NO_TRACK
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.PlanTrack
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Quality
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.Wish
import app.teleplay.core.screen.PlayerMenu
import app.teleplay.core.screen.SoundDialog
import app.teleplay.core.screen.SubtitlesDialog
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.seriesWork
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

private const val ADVICE = "Install ffmpeg on a node."

private val sounds = listOf(PlanTrack("dts", language = "eng", channels = 6), PlanTrack("aac", language = "eng", title = "Commentary", channels = 2))
private val texts = listOf(
    PlanTrack("srt", "text", "ger"),
    PlanTrack("srt", "text", "eng", forced = true),
    PlanTrack("pgs", "pgs", "fre"),
)

/** A film with DTS, a commentary and three subtitle tracks, with a server that plans and an engine that finds tracks. */
private class Session(
    /** Whether the device says that it plays DTS, and whether it does. */
    val claimsDts: Boolean = false,
    val playsDts: Boolean = claimsDts,
    val ffmpeg: Boolean = true,
    val audio: List<PlanTrack> = sounds,
    /** Whether the user's languages choose the Spanish file beside the film. */
    val readsSpanish: Boolean = false,
) {
    val driver = Driver()
    val wishes = ArrayList<Wish>()
    var leads = true
    private var answered = 0
    private val selected = HashMap<Char, String>()
    private var found = Tracks()
    private var fetched: Int? = null
    var load: Load? = null

    /** The version, the start, the engine's sound and subtitles, and the subtitles from the server. */
    val playing: String get() = listOfNotNull(
        load?.version ?: "direct",
        "${load?.startMs?.div(1_000)} s",
        selected['a'],
        selected['s'],
        fetched?.let {
            "text $it"
        },
    ).joinToString(" ")

    private fun plan(wish: Wish, passthrough: Boolean): Plan {
        val sound = wish.audio ?: 0
        val subtitle = wish.subtitle ?: if (readsSpanish) NO_TRACK else 1
        val burn = if (subtitle == 2) "-burn2" else ""
        val plays = sound == 1 || (claimsDts && passthrough)
        val steps = listOfNotNull(
            PlanStep("direct", flawed = !plays).takeIf { (plays || !ffmpeg) && wish.quality == null },
            PlanStep("sound", version = "copy-stereo$sound").takeIf { ffmpeg && burn == "" && wish.quality == null },
            PlanStep("picture", version = "${wish.quality ?: 1080}-stereo$sound$burn").takeIf { ffmpeg },
            PlanStep("external"),
        )
        val file = 9.takeIf { readsSpanish && wish.subtitle == null }
        return Plan(steps, "done", 6_001.0, audio, texts, sound, subtitle, file, listOf(Quality(720, 4_000_000)), ADVICE.takeUnless { ffmpeg })
    }

    /** Runs the effects, also those that follow from the results. */
    fun act(action: Driver.() -> Unit = {}): Session = apply {
        driver.action()
        while (answered < driver.effects.size) {
            when (val effect = driver.effects[answered++]) {
                is ServerEffect.Prepare -> prepare(effect)
                is Load -> load(effect)
                is EngineCommand.SelectTrack -> tracksChanged { selected[effect.id[0]] = effect.id }
                EngineCommand.HideSubtitles -> tracksChanged { selected -= 's' }
                is EngineCommand.FetchSubtitles -> fetched = effect.track
            }
        }
    }

    private fun prepare(request: ServerEffect.Prepare) {
        request.wish?.let(wishes::add)
        val planned = request.wish?.let { Planned(it, plan(it, request.passthrough).takeIf { leads }) }
        driver.send(PlayerEvent.Prepared(request.file, listOf(Subtitle(9, "Spanish", "es")), planned))
    }

    private fun load(command: Load) {
        load = command
        fetched = null
        val direct = command.version == null
        val inFile = listOf(Track("a0", TrackName("en"), "DTS 5.1", supported = playsDts), Track("a1", TrackName("en", "Commentary"), "AAC")).take(audio.size)
        val languages = if (direct) listOf("de", "en", "fr", "es") else listOf("es")
        found = Tracks(if (direct) inFile else listOf(Track("a", TrackName(), "AAC")), languages.map { Track("s-$it", TrackName(it), "") })
        tracksChanged {
            selected.clear()
            found.audio.find { it.supported }?.id?.let { selected['a'] = it }
            if (direct) selected['s'] = "s-de" // the file marks it as its default
        }
    }

    private fun tracksChanged(change: () -> Unit) {
        change()
        fun List<Track>.marked() = map { it.copy(selected = it.id in selected.values) }
        driver.send(PlayerEvent.TracksFound(driver.playback.file.id, Tracks(found.audio.marked(), found.subtitles.marked())))
    }

    fun play(id: Int = 1) = act { send(PlayerEvent.Play(film(id), 60_000)) }.act { if (!playback.recovery.stopped) status(777_000) }

    fun fail(failure: Failure) = act { send(PlayerEvent.Failed(1, failure)) }

    fun sound(title: String) = act { open(SoundDialog).tap(title) }

    fun subtitles(title: String) = act { open(SubtitlesDialog).tap(title) }

    val notice: String? get() = driver.state.notice?.text
}

private val direct = PlanStep("direct")
private val converted = PlanStep("picture", version = "480-stereo0")
private val oneSound = Tracks(listOf(Track("a", TrackName(), "AAC", selected = true)))

private val Driver.versions get() = effectsOf<Load>().map { it.version }

private fun Driver.answer(plan: Plan) = send(PlayerEvent.Prepared(film(1), emptyList(), Planned(playback.ladder.wish, plan)))

private fun planned(plan: Plan) = Driver().send(PlayerEvent.Play(film(1), 0)).answer(plan)

private fun opened(plan: Plan, tracks: Tracks) = planned(plan).send(PlayerEvent.TracksFound(1, tracks))

class LadderTest {
    private val failures = mapOf(
        "picture" to Failure.Decoder("HEVC", hasSoftwareDecoder = true, isPicture = true),
        "sound" to Failure.Decoder("DTS 5.1", hasSoftwareDecoder = false),
        "unreadable" to Failure.Unreadable,
        "receiver" to Failure.SoundOutput,
        "timeout" to Failure.Unknown("ERROR_CODE_TIMEOUT"),
        "broken" to Problem.interrupted().toFailure(),
        "damaged" to Problem(Problem.Kind.Refused, "The film is damaged.", "damaged_film").toFailure(),
    )

    @Test
    fun `a device without DTS gets the main track converted, and not the commentary`() {
        val session = Session().play()
        assertEquals("copy-stereo0 60 s a text 1", session.playing)
        assertEquals(6_001_000L to null, session.load?.durationMs to session.notice)
        assertEquals(listOf("DTS 5.1" to true, "AAC" to false), session.driver.playback.audioTracks.map { it.format to it.selected })
    }

    @Test
    fun `a device that only claims DTS continues with the next step, and says so`() {
        val session = Session(claimsDts = true, playsDts = false).play()
        assertEquals("copy-stereo0 60 s a text 1", session.playing)
        assertEquals("This device cannot decode DTS 5.1. The server converts the sound.", session.notice)
    }

    @TestFactory
    fun `TV7 - a failure leads to the next step that can help, at the same position`() = table(
        "sound" to "copy-stereo0",
        "unreadable unreadable" to "copy-stereo0, 1080-stereo0",
        "picture picture picture" to "1080-stereo0, software 1080-stereo0, Open in another player",
        "receiver receiver" to "direct, copy-stereo0",
        "timeout timeout" to "direct, copy-stereo0",
        "sound broken" to "copy-stereo0, copy-stereo0",
        "sound damaged damaged" to "copy-stereo0, 1080-stereo0, Open in another player",
    ) { steps, expected ->
        val session = Session(claimsDts = true).play()
        assertEquals("direct 60 s a0 text 1", session.playing)
        val results = steps.split(' ').map { step ->
            session.load = null
            session.fail(failures.getValue(step)).act { wait(2_000) }
            assertTrue(session.notice != null || session.driver.playback.recovery.note != null)
            session.load?.let { assertEquals(777_000L to true, it.startMs to it.playing) }
            session.load?.let { (if (it.software) "software " else "") + (it.version ?: "direct") } ?: session.driver.focused
        }
        assertEquals(expected, results.joinToString(", "))
    }

    @Test
    fun `a converted film continues without the leader, and a stream that always breaks ends in a message`() {
        val session = Session().play().apply { leads = false }
        assertEquals("copy-stereo0 777 s a text 1", session.fail(Failure.Network).act { wait(1_000) }.playing)
        assertEquals(1, session.wishes.size)
        repeat(4) { session.fail(Failure.Interrupted).act { wait(8_000) } }
        assertEquals("1080-stereo0 777 s a text 1", session.playing)
        repeat(4) { session.fail(Failure.Interrupted).act { wait(8_000) } }
        assertTrue(session.driver.playback.recovery.run { stopped && "damaged" in note.orEmpty() })
        assertEquals("copy-stereo0 777 s a text 1", session.act { tap("Try again") }.playing)
    }

    @Test
    fun `without ffmpeg the player names the missing sound, and what to install`() {
        val session = Session(ffmpeg = false).play()
        assertEquals("direct 60 s a1 text 1", session.playing)
        assertEquals("This device cannot decode DTS 5.1, so another sound track plays. $ADVICE", session.notice)
        val silent = Session(ffmpeg = false, audio = sounds.take(1)).play().driver
        assertTrue(silent.playback.recovery.note.orEmpty().endsWith(ADVICE) && "Play without sound" in silent.titles)
    }

    @Test
    fun `each sound track plays in the cheapest way, and holds for this film alone`() {
        val session = Session().play()
        assertEquals("direct 777 s a1 text 1", session.sound("English · Commentary").playing)
        assertEquals("copy-stereo0 60 s a text 1", session.play(2).playing)
        assertEquals("direct 60 s a1 text 1", session.play(1).playing)
        assertEquals("copy-stereo0 777 s a text 1", session.sound("English").playing)

        val receiver = Session(claimsDts = true).play().sound("English · Commentary")
        assertEquals("direct 60 s a1 text 1" to 1, receiver.playing to receiver.wishes.size)
    }

    @TestFactory
    fun `subtitles in a converted film, and when it is opened again before the server has the choice`() = table(
        "German" to "copy-stereo0 60 s a text 0, copy-stereo0 60 s a text 0",
        "Spanish" to "copy-stereo0 60 s a s-es, copy-stereo0 60 s a s-es",
        "French" to "1080-stereo0-burn2 777 s a, 1080-stereo0-burn2 60 s a",
        "French/Spanish" to "copy-stereo0 777 s a s-es, copy-stereo0 60 s a s-es",
        "Spanish/German" to "copy-stereo0 60 s a text 0, copy-stereo0 60 s a text 0",
        "French/Off" to "copy-stereo0 777 s a, copy-stereo0 60 s a text 1",
    ) { choices, expected ->
        val session = Session().play()
        choices.split('/').forEach(session::subtitles)
        assertEquals(choices.substringAfter('/'), session.act { open(SubtitlesDialog) }.driver.focused)
        assertEquals(expected, "${session.playing}, ${session.play().playing}")
    }

    @Test
    fun `the user's languages can choose a subtitle file, unless subtitles were switched off`() {
        val session = Session(readsSpanish = true).play()
        assertEquals("copy-stereo0 60 s a s-es", session.playing)
        assertEquals("copy-stereo0 60 s a text 1", session.subtitles("Off").play().playing)
    }

    @Test
    fun `picture subtitles that the device has drawn are burnt in on the next step`() {
        val session = Session(claimsDts = true).play().subtitles("French")
        assertEquals("direct 60 s a0 s-fr", session.playing)
        assertEquals("1080-stereo0-burn2 777 s a", session.fail(Failure.Unreadable).playing)
    }

    @Test
    fun `a lower quality plays from the same position, and lasts for the next episode`() {
        val session = Session(claimsDts = true).play().act { open(PlayerMenu).tap("Quality").tap("720p") }
        assertEquals("720-stereo0 777 s a text 1", session.playing)
        assertEquals("720-stereo0 60 s a text 1", session.play(2).playing)
        assertEquals("direct 777 s a0 text 1", session.act { open(PlayerMenu).tap("Quality").tap("Original") }.playing)
    }

    @Test
    fun `a choice that is made while a plan is on its way counts`() {
        val session = Session().play().act { send(PlayerEvent.ChooseQuality(720)).open(SubtitlesDialog).tap("Off") }
        assertEquals("720-stereo0 777 s a", session.playing)
        assertEquals(Wish(subtitle = NO_TRACK, quality = 720), session.wishes.last())
    }

    @Test
    fun `tracks are matched by their language if the engine has left one out`() {
        val plan = Plan(listOf(PlanStep("direct")), audio = listOf(PlanTrack("wma", language = "ger"), PlanTrack("aac", language = "eng")), chosenAudio = 1)
        val driver = opened(plan, Tracks(listOf(Track("x", TrackName("en"), "AAC"))))
        assertEquals(listOf(null to false, "x" to true), driver.playback.audioTracks.map { it.id to it.supported })
        assertEquals(listOf(EngineCommand.SelectTrack("x")), driver.effectsOf<EngineCommand.SelectTrack>())
    }

    @Test
    fun `without ffmpeg the chosen sound and picture subtitles are remembered too`() {
        val session = Session(claimsDts = true, ffmpeg = false).play().sound("English · Commentary").subtitles("French")
        assertEquals("direct 60 s a1 s-fr", session.play().playing)
    }

    @Test
    fun `without ffmpeg another track in the wanted language plays before one in another language`() {
        val audio = listOf("aac" to "en", "dts" to "de", "aac" to "de").map { (codec, language) -> PlanTrack(codec, language = language) }
        val found = audio.mapIndexed { n, track -> Track("a$n", TrackName(track.language), track.codec, selected = n == 0, supported = n != 1) }
        val driver = opened(Plan(listOf(PlanStep("direct", flawed = true)), audio = audio, chosenAudio = 1), Tracks(found))
        assertEquals(listOf(EngineCommand.SelectTrack("a2")), driver.effectsOf<EngineCommand.SelectTrack>())
    }

    @Test
    fun `picture subtitles that the engine does not find in the file are burnt in while they are chosen`() {
        val plan = Plan(listOf(direct, converted), subtitles = listOf(PlanTrack("vobsub", "picture", "de")))
        val burning = plan.copy(steps = listOf(direct, converted.copy(version = "480-stereo0-burn0")), chosenSubtitle = 0)
        val driver = opened(burning, oneSound).answer(burning).send(PlayerEvent.TracksFound(1, oneSound))
        assertEquals(listOf(true), driver.playback.subtitleTracks.map { it.selected })
        driver.send(PlayerEvent.ChooseSubtitle(null)).answer(plan)
        assertEquals(listOf(null, "480-stereo0-burn0", null), driver.versions)
    }

    @Test
    fun `subtitles that neither the device nor the server can show cannot be chosen`() {
        val driver = opened(Plan(listOf(converted), subtitles = listOf(PlanTrack("teletext", "other"), PlanTrack("dvbsub", "picture"))), oneSound)
        assertEquals(listOf(false, true), driver.playback.subtitleTracks.map { it.supported })
    }

    @Test
    fun `a film in which the engine finds no picture takes the next step, if there is one`() {
        val plan = Plan(listOf(direct, converted))
        assertEquals(listOf(null, converted.version), opened(plan, oneSound.copy(lacksPicture = true)).answer(plan).versions)
        assertEquals(Recovery(), opened(Plan(listOf(direct)), oneSound.copy(lacksPicture = true)).playback.recovery)
    }

    @Test
    fun `only a film that has not begun takes a flawed step for a busy converter`() {
        val plan = Plan(listOf(converted, PlanStep("direct", "This screen does not show HDR.", flawed = true)))
        val busy = PlayerEvent.Failed(1, Problem(Problem.Kind.Unavailable, "No room.", "converter_busy").toFailure())
        val driver = planned(plan).send(busy, PlayerEvent.Prepared(film(1), emptyList()), PlayerEvent.TracksFound(1, oneSound))
        assertEquals(listOf(converted.version, null), driver.versions)
        assertEquals("This screen does not show HDR. The server is too busy to convert the picture.", driver.state.notice?.text)

        val begun = planned(plan).apply { status(1_000) }
        listOf(begun, planned(Plan(listOf(converted)))).map { it.send(busy).playback }.forEach {
            assertEquals(converted to "No room. The player continues by itself.", it.ladder.step to it.recovery.note)
        }
    }

    @Test
    fun `a converted film has the chapters that the server has read, and music asks for no plan`() {
        val driver = Session().play().driver
        assertEquals(1, driver.effectsOf<ServerEffect.FindChapters>().size)
        val chapters = listOf(Chapter(720_000, "Recap"), Chapter(800_000, null))
        assertEquals("Skip recap", driver.send(PlayerEvent.ChaptersFound(1, chapters, emptyList())).titles.first())
        assertEquals(null, Driver().send(PlayerEvent.Play(song(1), 0)).effectsOf<ServerEffect.Prepare>().single().wish)
    }

    @Test
    fun `the device declares sound for a receiver only while it passes sound on`() {
        val device = Decoders(setOf("video/hevc", "audio/mp4a-latm", "audio/amr-wb"), setOf("video/hevc"), passedOn = setOf("audio/vnd.dts"), hdr = true)
        val always = Decoders().can(passthrough = true).toSet()
        assertEquals(listOf("hevc", "aac", "dts", "hevc-10", "surround", "hdr"), device.can(passthrough = true) - always)
        assertEquals(listOf("hevc", "aac", "hevc-10", "hdr"), device.can(passthrough = false) - always)
        assertEquals(setOf("stream"), always.intersect(setOf("stream", "hls", "mse", "max-1080")))
    }

    @Test
    fun `a choice for a series is sent until the server has it, and then the plans choose`() {
        val (first, second, third) = seriesWork.files.drop(1)
        val session = Session().act { send(PlayerEvent.Play(first, 0)) }.subtitles("Spanish").subtitles("Off").subtitles("German")
        assertEquals("copy-stereo0 0 s a text 0", session.act { send(PlayerEvent.Play(second, 0)) }.playing)
        session.act { send(AccountEvent.TracksStored(second, ChosenTracks(subtitle = 0))) }
        assertEquals("copy-stereo0 0 s a text 1", session.act { send(PlayerEvent.Play(third, 0)) }.playing)
        val expected = listOf(ChosenTracks(subtitleFile = 9)) + listOf(NO_TRACK, 0, 0).map { ChosenTracks(subtitle = it) }
        assertEquals(expected, session.driver.effectsOf<ServerEffect.ChooseTracks>().map { it.tracks })
    }

    @Test
    fun `a remembered quality gives way to a busy converter`() {
        val session = Session(claimsDts = true).act { send(AppEvent.SetPreferences(Preferences(quality = 720)), PlayerEvent.Play(film(1), 0)) }
        assertEquals("720-stereo0" to null, session.load?.version to session.fail(Failure.Upstream("No room.", converterBusy = true)).load?.version)
    }

    @Test
    fun `the engine draws the text of an MP4 film itself`() {
        val plan = Plan(listOf(direct), subtitles = listOf(PlanTrack("mov_text", "text")))
        assertEquals("s", opened(plan, Tracks(subtitles = listOf(Track("s", TrackName(), "")))).playback.subtitleTracks.single().id)
    }
}
