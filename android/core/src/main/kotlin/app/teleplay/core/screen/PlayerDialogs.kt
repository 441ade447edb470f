package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.TrackPurpose
import app.teleplay.core.api.shownLabel
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.SleepTimer
import app.teleplay.core.player.Track
import app.teleplay.core.player.Zoom
import app.teleplay.core.player.isOver
import app.teleplay.core.player.offeredDelayMs
import app.teleplay.core.player.playableVersions
import app.teleplay.core.player.shownDelay
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.store.ORIGINAL_QUALITY
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.plural
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn
import kotlin.math.abs

private val TrackPurpose.title: String
    get() = when (this) {
        TrackPurpose.Commentary -> t("Commentary")
        TrackPurpose.Narration -> t("Audio description")
        TrackPurpose.Deaf -> t("For deaf people")
    }

/** Titles that name nothing but a purpose. */
private val purposeTitle = Regex(
    """\W*(sdh|cc|hi|hoh|hearing.impaired|ad|audio.description|descriptive(.audio)?|narration|(audio.)?commentary)\W*""",
    RegexOption.IGNORE_CASE,
)

/** The title and the purpose of a track, without saying the same twice. */
private fun Track.notes(): List<String?> {
    val label = name.shownLabel
    val use = purpose?.title
    return when {
        label == null || use == null -> listOf(label, use)
        purposeTitle.matches(label) -> listOf(use)
        else -> listOf(label, use.takeUnless { label.contains(it, ignoreCase = true) })
    }
}

private fun List<Track>.items(choose: (Track) -> Event) = mapIndexed { index, track ->
    val language = track.name.language?.let(currentLanguage::nameOf)
    val title = (listOf(language) + track.notes()).filterNotNull().filter { it.isNotBlank() }.distinctBy { it.lowercase() }.joinFacts()
    val detail = if (track.supported) track.format else t("{format}: not supported", "format" to track.format)
    val shown = title.ifEmpty { t("Track {number}", "number" to index + 1) }
    Item(shown, choose(track).takeIf { track.supported }, "track $index", detail = detail, selected = track.selected)
}

data object SoundDialog : Dialog {
    override fun page(state: AppState) =
        menuPage(t("Sound"), state.playback?.audioTracks.orEmpty().items(PlayerEvent::ChooseAudio).ifEmpty { listOf(closeItem()) })
}

data object SubtitlesDialog : Dialog {
    override fun page(state: AppState): Page {
        val tracks = state.playback?.subtitleTracks.orEmpty()
        val off = Item(tIn("subtitles", "Off"), PlayerEvent.ChooseSubtitle(null), "off", selected = tracks.none { it.selected })
        val shown = state.playback?.shownDelay
        val isCorrected = !shown?.timing.isNullOrEmpty()
        val offered = state.playback?.offeredDelayMs
        val times = listOf(
            offered?.let { Item(t("Use the delay {delay}", "delay" to formatDelay(it)), PlayerEvent.DelaySubtitles(it), "offer") },
            shown?.let { Item(t("Delay"), AppEvent.Open(DelayDialog), "delay", detail = formatDelay(it.ms)) },
            Item(t("Use the original times"), PlayerEvent.ChooseTiming(original = true), "times").takeIf { isCorrected },
            Item(t("Use the corrected times"), PlayerEvent.ChooseTiming(original = false), "times").takeIf { shown?.original == true },
        )
        val settings = if (tracks.isEmpty()) emptyList() else times + subtitleSettings(state.preferences)
        val note = when {
            tracks.isEmpty() -> t("This film has none. Send the bot a file with the film's name and the ending .srt.")
            isCorrected -> t("The times were corrected to fit the film.")
            shown?.original == true -> t("These are the original times of the file.")
            else -> null
        }
        val offer = offered?.let { t("In another episode, these subtitles had a delay of {delay}.", "delay" to formatDelay(it)) }
        return menuPage(t("Subtitles"), listOf(off) + tracks.items(PlayerEvent::ChooseSubtitle) + settings, sentences(note, offer).ifEmpty { null })
    }
}

private fun formatDelay(ms: Int) = t("{seconds} s", "seconds" to (if (ms < 0) "-" else "+") + currentLanguage.number(abs(ms) / 1e3, decimals = 2))

data object DelayDialog : Dialog {
    override fun page(state: AppState): Page {
        val steps = listOf(-1_000, -50, 50, 1_000).map { ms ->
            val title = if (ms < 0) t("{seconds} s earlier", "seconds" to -ms / 1e3) else t("{seconds} s later", "seconds" to ms / 1e3)
            Item(title, PlayerEvent.DelaySubtitles(ms), "$ms", keepsDialog = true)
        }
        return menuPage(t("Subtitle delay"), steps, formatDelay(state.playback?.subtitleDelayMs ?: 0))
    }
}

/** The chapters of the open file. In a book, the other files stand before and after them. */
data object ChaptersDialog : Dialog {
    override fun page(state: AppState): Page {
        val playback = state.playback
        val items = playback?.chapters.orEmpty().mapIndexed { index, chapter ->
            val current = chapter == playback?.chapterAt(playback.positionMs)
            Item(
                chapter.title ?: t("Chapter {number}", "number" to index + 1),
                PlayerEvent.SeekTo(chapter.startMs),
                "$index",
                detail = formatTime(chapter.startMs),
                selected = current,
            )
        }
        val all = playback?.queue?.songs?.takeIf { playback.file.isInBook }?.flatMap {
            if (it.id == playback.file.id && items.isNotEmpty()) items else listOf(state.queueItem(it, it.titleInWork))
        } ?: items
        return menuPage(t("Chapters"), all.ifEmpty { listOf(closeItem()) })
    }
}

/** The episodes of the season that is playing, each once. */
data class EpisodesDialog(val workId: Int) : Dialog {
    private val query = Query.Details(workId)

    override fun queries(focus: Focus) = listOf(query)

    override fun page(state: AppState): Page {
        val open = state.playback?.file
        val season = open?.seasonInWork ?: 1
        val files = state.details(query)?.chosenFiles(open).orEmpty().filter { it.seasonInWork == season }
        val items = files.map {
            val isOpen = it.id == open?.id
            val detail = if (isOpen) t("Playing") else it.timeLeft ?: if (it.completed) t("Watched") else lengthOf(it.duration)
            Item(it.titleInWork, if (isOpen) AppEvent.Close else resume(it), "file ${it.id}", detail = detail, selected = isOpen)
        }
        val note = if (query in state.answers) state.answers[query]?.problem?.shownMessage else t("Loading…")
        return menuPage(seasonTitle(season), items.ifEmpty { listOf(closeItem()) }, note)
    }
}

data object VersionsDialog : Dialog {
    override fun page(state: AppState): Page {
        val items = state.playableVersions.map {
            val languages = it.languages.map(currentLanguage::nameOf).filter(String::isNotEmpty).distinct().takeIf { all -> all.isNotEmpty() }?.joinFacts(", ")
            val title = listOfNotNull(it.name, languages, it.resolution, formatSize(it.file.fileSize)).joinFacts()
            Item(title, PlayerEvent.ChooseVersion(it), "file ${it.file.id}", selected = it.file.id == state.playback?.file?.id)
        }
        return menuPage(t("Versions"), items.ifEmpty { listOf(closeItem()) })
    }
}

internal fun AppState.openVersionsItem() =
    Item(t("Versions"), AppEvent.Open(VersionsDialog), "versions", Icon.Versions).takeIf { playableVersions.isNotEmpty() }

internal val AppState.speed: Float get() = playback?.let { history.choiceFor(it.file).speed } ?: 1f

private fun formatSpeed(speed: Float) = "${currentLanguage.number(speed)} ×"

data object SpeedDialog : Dialog {
    override fun page(state: AppState): Page {
        val speeds = listOf(0.5f, 0.75f, 1f, 1.25f, 1.5f, 1.75f, 2f)
        return menuPage(t("Speed"), speeds.map { Item(formatSpeed(it), PlayerEvent.SetSpeed(it), "$it", selected = it == state.speed) })
    }
}

private val AppState.endOfChapter: String get() = if (playback?.file?.isInBook == true) t("End of the chapter") else t("End of the song")

private val AppState.sleepTimer: SleepTimer? get() = playback?.sleepTimer?.takeUnless { it.isOver(now) }

/** When the sleep timer pauses, or null if it is off. */
internal val AppState.sleepNote: String?
    get() = sleepTimer?.let { if (it is SleepTimer.After) t("{minutes} min", "minutes" to minutesUntil(it)) else endOfChapter }

/** The same below the title of a song. */
internal val AppState.sleepLine: String?
    get() = sleepTimer?.let {
        when {
            it is SleepTimer.After -> t("Sleep timer: {minutes} min", "minutes" to minutesUntil(it))
            playback?.file?.isInBook == true -> t("Sleep timer: End of the chapter")
            else -> t("Sleep timer: End of the song")
        }
    }

private fun AppState.minutesUntil(timer: SleepTimer.After) = (timer.endsAt - now + 59_999) / 60_000

data object SleepDialog : Dialog {
    override fun page(state: AppState): Page {
        val timer = state.sleepTimer
        val off = Item(t("Off"), PlayerEvent.SetSleepTimer(null), "off", selected = timer == null)
        val times = listOf(5, 15, 30, 45, 60).map {
            val title = plural(it, "{count} minute", "{count} minutes")
            Item(title, PlayerEvent.SetSleepTimer(SleepTimer.After(it)), "$it", selected = it == (timer as? SleepTimer.After)?.minutes)
        }
        val atEnd = Item(state.endOfChapter, PlayerEvent.SetSleepTimer(SleepTimer.EndOfChapter), "end", selected = timer == SleepTimer.EndOfChapter)
        return menuPage(t("Sleep timer"), listOf(off) + times + atEnd)
    }
}

internal fun qualityName(height: Int?) = when (height) {
    null -> t("Automatic")
    ORIGINAL_QUALITY -> t("Original")
    else -> "${height}p"
}

/** The user's choice of quality. A height that this film does not exceed counts as the original. */
private val AppState.shownQuality: Int?
    get() = playback?.takeIf { it.automatic == null }?.ladder?.run { plan?.qualities?.find { it.height == quality }?.height ?: ORIGINAL_QUALITY }

data object QualityDialog : Dialog {
    override fun page(state: AppState): Page {
        val ladder = state.playback?.ladder
        fun item(height: Int?) = Item(qualityName(height), PlayerEvent.ChooseQuality(height), "$height", selected = height == state.shownQuality)
        val converted = ladder?.plan?.qualities.orEmpty().map {
            item(it.height).copy(detail = t("{number} Mbit/s", "number" to currentLanguage.number(it.bitrate / 1e6, decimals = 1)))
        }
        return menuPage(t("Quality"), listOf(item(null), item(ORIGINAL_QUALITY)) + converted, sentences(ladder?.step?.shownReason, ladder?.plan?.shownAdvice))
    }
}

private fun AppState.queueItem(song: MediaFile, title: String) =
    Item(title, PlayerEvent.PlayFromQueue(song), "file ${song.id}", detail = formatTime(song.durationMs), selected = song.id == playback?.file?.id)

data object QueueDialog : Dialog {
    override fun page(state: AppState): Page {
        val items = state.playback?.queue?.songs.orEmpty().map { state.queueItem(it, it.shownLabel) }
        return menuPage(t("Queue"), items.ifEmpty { listOf(closeItem()) })
    }
}

data object PlayerMenu : Dialog {
    override fun page(state: AppState): Page {
        val ladder = state.playback?.ladder
        val quality = qualityName(state.shownQuality)
        val zoom = state.playback?.takeIf { it.isVideo }?.zoom
        val zooms = Zoom.entries.map { Item(it.title, PlayerEvent.SetZoom(it), it.name, selected = it == zoom) }
        val items = listOf(
            Item(t("Speed"), AppEvent.Open(SpeedDialog), "speed", Icon.Speed, detail = formatSpeed(state.speed)),
            Item(t("Sleep timer"), AppEvent.Open(SleepDialog), "sleep-timer", Icon.Sleep, detail = state.sleepNote ?: t("Off"))
                .takeIf { state.playback?.isVideo == false },
            Item(t("Quality"), AppEvent.Open(QualityDialog), "quality", Icon.Film, detail = quality).takeIf { ladder?.plan != null },
            state.openVersionsItem(),
            zoom?.let { Item(t("Zoom"), AppEvent.Open(Choice(t("Zoom"), zooms)), "zoom", Icon.Photo, detail = it.title) },
            Item(t("Open in another player"), PlayerEvent.OpenElsewhere, "open-player", Icon.Play),
            Item(t("Stop"), PlayerEvent.Stop, "stop", Icon.Close),
        )
        return menuPage(t("More"), items)
    }
}
