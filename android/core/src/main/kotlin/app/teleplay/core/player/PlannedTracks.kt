package app.teleplay.core.player

import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanTrack
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.languageCode
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.History
import app.teleplay.core.store.TrackChoice
import app.teleplay.core.store.TrackKind
import app.teleplay.core.store.TrackName

/** Joins the tracks that the plan lists with those that the engine has found. A converted stream has one sound track, and no subtitles. */
internal class PlannedTracks(private val playback: Playback, private val plan: Plan) {
    private val ladder = playback.ladder
    private val direct = ladder.version == null

    /** Until the engine has opened the file, it may be able to play each track. */
    private val unopened = direct && playback.tracks == Tracks()

    /** The engine lists the subtitle files last. */
    private val foundFiles = playback.tracks.subtitles.takeLast(playback.subtitles.size)
    private val foundInFilm = playback.tracks.subtitles.dropLast(playback.subtitles.size)

    /** Without a converter, the server chooses a track of the film in place of one beside it. */
    private val wantedAudio = ladder.audio?.takeUnless { plan.audio.getOrNull(it)?.external == true } ?: plan.chosenAudio
    private val chosenFile = playback.subtitles.withIndex().find { it.value.id == plan.chosenSubtitleFile }
    private val wantedSubtitle = ladder.subtitle ?: chosenFile?.let { plan.subtitles.size + it.index } ?: plan.chosenSubtitle

    val audio: List<Track> = plan.audio.mapIndexed { number, track ->
        val found = playback.tracks.audio.takeIf { direct }?.counterpart(plan.audio, number)?.takeIf { it.supported }
        val selected = if (direct) found?.selected == true else number == plan.chosenAudio
        Track(found?.id, track.name, formatOf(track), selected, supported = found != null || unopened || plan.converts, number, purpose = track.purpose)
    }

    /** The film's tracks, then the files, then what only the engine has found, such as closed captions. */
    val subtitles: List<Track> = run {
        val counterparts = plan.subtitles.indices.map { foundInFilm.takeIf { direct }?.counterpart(plan.subtitles, it) }
        val inFilm = plan.subtitles.mapIndexed { number, track ->
            // The engine draws compressed text in Matroska as its bytes. So that text comes from the server, except in a download.
            val found = counterparts[number]?.takeIf { it.supported && (!track.isText || track.codec == "mov_text" || ladder.wantsPlan) }
            val selected = found?.selected ?: (number == if (track.isText) wantedSubtitle else ladder.burnt)
            val canShow = track.isText || (track.isPicture && (unopened || plan.steps.any { it.convertsPicture }))
            Track(found?.id, track.name, "", selected, supported = found != null || canShow, number, purpose = track.purpose)
        }
        val others = foundFiles + foundInFilm.filter { it.supported && it !in counterparts }
        inFilm + others.mapIndexed { index, track -> track.copy(number = inFilm.size + index) }
    }

    /** The wanted sound track, if the engine reads the file itself and cannot play that track. */
    val missingAudio: Track? = audio.getOrNull(wantedAudio)?.takeIf { direct && it.id == null }

    /** The number of the wanted subtitles, if the engine reads the file itself and only the server can draw them. */
    val undrawnSubtitle: Int? = wantedSubtitle.takeIf { direct && ladder.isPicture(it) && subtitles[it].id == null && subtitles[it].supported }

    /** Returns what makes the engine play the wanted tracks. */
    fun commands(): List<EngineCommand> {
        val subtitle = subtitles.getOrNull(wantedSubtitle)
        val sound = if (missingAudio == null) audio.getOrNull(wantedAudio) else audio.filter { it.id != null }.matching(missingAudio.name)
        val select = listOfNotNull(sound, subtitle).filterNot { it.selected }.mapNotNull { it.id }.map(EngineCommand::SelectTrack)
        val hide = EngineCommand.HideSubtitles.takeIf { subtitle?.id == null && playback.tracks.subtitles.any { it.selected } }
        val fetched = wantedSubtitle.takeIf { subtitle?.id == null && plan.subtitles.getOrNull(it)?.isText == true }
        return select + listOfNotNull(hide, EngineCommand.FetchSubtitles(fetched))
    }

    /** Returns the request that stores these numbers for the film or its series, or null. */
    fun storeOnServer(audio: Int? = null, subtitle: Int? = null): ServerEffect? {
        val file = subtitle?.let { playback.subtitles.getOrNull(it - plan.subtitles.size) }
        val tracks = ChosenTracks(audio, subtitle?.takeIf { it < plan.subtitles.size }, file?.id)
        return ServerEffect.ChooseTracks(playback.file, tracks, playback.source).takeIf { tracks != ChosenTracks() }
    }

    /** The kinds of tracks that the profile has chosen, on any device. */
    val rememberedKinds: Set<TrackKind> get() = TrackKind.entries.filter { it.name.lowercase() in plan.remembered }.toSet()

    /** The film's tracks and the files, also before the engine has found them. */
    private val listedSubtitles: List<Track>
        get() = subtitles.take(plan.subtitles.size) +
            playback.subtitles.mapIndexed { index, file -> Track(null, file.name, "", number = plan.subtitles.size + index) }

    /** Returns the names of the tracks that the server remembers. */
    fun choiceOfServer(): TrackChoice {
        val subtitle = listedSubtitles.nameAt(wantedSubtitle)
        return TrackChoice(audio.nameAt(wantedAudio), subtitle, subtitlesOff = subtitle == null).only(rememberedKinds)
    }

    /** Returns the ladder with a choice that only this device knows. It is outdated if they need other steps. */
    fun withRemembered(choice: TrackChoice): Ladder {
        val sound = ladder.audio ?: audio.matching(choice.audio)?.number
        // The server chooses subtitles by the language of the sound, so they wait for the next plan.
        if (sound != null && ladder.audio == null && sound != plan.chosenAudio) return ladder.copy(audio = sound, outdated = true)
        val subtitle = ladder.subtitle ?: rememberedSubtitle(choice)
        val picture = subtitle != null && subtitle != plan.chosenSubtitle && (ladder.isPicture(subtitle) || ladder.isPicture(plan.chosenSubtitle))
        return ladder.copy(audio = sound, subtitle = subtitle, outdated = picture && ladder.subtitle == null)
    }

    /** Forced subtitles are shown although the user has switched subtitles off in another film. */
    private fun rememberedSubtitle(choice: TrackChoice): Int? {
        if (choice.subtitlesOff) {
            if (chosenFile?.value?.forced == true || plan.subtitles.getOrNull(plan.chosenSubtitle)?.forced == true) return null
            return plan.subtitles.indexOfFirst { it.forced && it.name.language == audio.getOrNull(wantedAudio)?.name?.language }
        }
        if (choice.subtitle?.place != null) return listedSubtitles.matching(choice.subtitle)?.number
        val files = listedSubtitles.drop(plan.subtitles.size)
        val (forced, whole) = subtitles.take(plan.subtitles.size).partition { plan.subtitles[it.number ?: 0].forced }
        return (files + whole + forced).matching(choice.subtitle)?.number
    }
}

/** Copies the tracks and the delays that the server remembers for a film. Those that it does not have yet stay. */
internal fun History.withChoicesOf(plan: Plan, file: MediaFile, subtitles: List<Subtitle>): History {
    val remembered = PlannedTracks(Playback(file, 0, ladder = Ladder(plan), subtitles = subtitles), plan).choiceOfServer()
    val delayed = withDelays(file) { it.withThoseOfServer(plan.delays) }
    if (remembered == TrackChoice()) return delayed
    return delayed.withTracks(file) { it.withoutSent().orElse(remembered).orElse(it).copy(unsent = it.unsent.orEmpty()) }
}

/** The engine leaves out tracks whose codec it does not know. Then a track is recognised by its place among those of its language. */
private fun List<Track>.counterpart(all: List<PlanTrack>, number: Int): Track? {
    val planned = all.dropLastWhile { it.external }
    if (number !in planned.indices) return null
    if (size == planned.size) return get(number)
    val language = planned[number].name.language
    val same = filter { it.name.language?.substringBefore('-') == language?.substringBefore('-') }
    val places = planned.indices.filter { planned[it].name.language?.substringBefore('-') == language?.substringBefore('-') }
    return same.takeIf { it.size >= places.size }?.get(places.indexOf(number))
}

/** The name that the engine would give the track. */
private val PlanTrack.name: TrackName
    get() = TrackName(language?.takeIf { it.isNotEmpty() && it != "und" }?.let(::languageCode), title?.ifEmpty { null } ?: TrackName.FORCED.takeIf { forced })

private val soundNames = mapOf("ac3" to "Dolby Digital", "eac3" to "Dolby Digital Plus", "truehd" to "Dolby TrueHD")

private fun formatOf(track: PlanTrack) = soundFormat(soundNames[track.codec] ?: track.codec.uppercase(), track.channels)

/** Returns a name like "DTS 5.1". */
fun soundFormat(codec: String, channels: Int): String = listOfNotNull(codec, surroundName(channels)).joinToString(" ")

internal fun surroundName(channels: Int): String? = "${channels - 1}.1".takeIf { channels > 5 }
