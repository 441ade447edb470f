package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.SleepTimer
import app.teleplay.core.player.Track
import app.teleplay.core.player.Zoom
import app.teleplay.core.player.isOver
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import java.util.Locale

private fun List<Track>.items(choose: (Track) -> Event) = mapIndexed { index, track ->
    val language = track.name.language?.let { Locale.forLanguageTag(it).getDisplayLanguage(Locale.ENGLISH) }
    val title = listOfNotNull(language, track.name.label).filter { it.isNotBlank() }.distinctBy { it.lowercase() }.joinToString(" · ")
    val detail = if (track.supported) track.format else "${track.format}: not supported"
    Item(title.ifEmpty { "Track ${index + 1}" }, choose(track).takeIf { track.supported }, "track $index", detail = detail, selected = track.selected)
}

data object SoundDialog : Dialog {
    override fun page(state: AppState) =
        menuPage("Sound", state.playback?.audioTracks.orEmpty().items(PlayerEvent::ChooseAudio).ifEmpty { listOf(Item("Close", AppEvent.Close)) })
}

data object SubtitlesDialog : Dialog {
    override fun page(state: AppState): Page {
        val tracks = state.playback?.subtitleTracks.orEmpty()
        val off = Item("Off", PlayerEvent.ChooseSubtitle(null), selected = tracks.none { it.selected })
        val delay = Item("Delay", AppEvent.Open(DelayDialog), detail = formatDelay(state))
        val settings = if (tracks.isEmpty()) emptyList() else subtitleSettings(state.preferences) + delay
        val advice = "This film has none. Send the bot a file with the film's name and the ending .srt.".takeIf { tracks.isEmpty() }
        return menuPage("Subtitles", listOf(off) + tracks.items(PlayerEvent::ChooseSubtitle) + settings, advice)
    }
}

private fun formatDelay(state: AppState) = "%+.2f s".format(Locale.ROOT, (state.playback?.subtitleDelayMs ?: 0) / 1_000.0)

data object DelayDialog : Dialog {
    override fun page(state: AppState): Page {
        val steps = listOf("1 s earlier" to -1_000, "0.05 s earlier" to -50, "0.05 s later" to 50, "1 s later" to 1_000)
        return menuPage("Subtitle delay", steps.map { (title, ms) -> Item(title, PlayerEvent.DelaySubtitles(ms), keepsDialog = true) }, formatDelay(state))
    }
}

/** The chapters of the open file. In a book, the other files stand before and after them. */
data object ChaptersDialog : Dialog {
    override fun page(state: AppState): Page {
        val playback = state.playback
        val items = playback?.chapters.orEmpty().mapIndexed { index, chapter ->
            val current = chapter == playback?.chapterAt(playback.positionMs)
            Item(
                chapter.title ?: "Chapter ${index + 1}",
                PlayerEvent.SeekTo(chapter.startMs),
                "$index",
                detail = formatTime(chapter.startMs),
                selected = current,
            )
        }
        val all = playback?.queue?.songs?.takeIf { playback.file.isInBook }?.flatMap {
            if (it.id == playback.file.id && items.isNotEmpty()) items else listOf(state.queueItem(it, it.titleInWork))
        } ?: items
        return menuPage("Chapters", all.ifEmpty { listOf(Item("Close", AppEvent.Close)) })
    }
}

/** The episodes of the season that is playing, each once. */
data class EpisodesDialog(val workId: Int) : Dialog {
    private val query = Query.Details(workId)

    override fun queries(focus: Focus) = listOf(query)

    override fun page(state: AppState): Page {
        val open = state.playback?.file
        val season = open?.seasonInWork ?: 1
        val files = state.details(query)?.mainFiles.orEmpty().filter { it.seasonInWork == season }
        val items = files.oneVersionEach(open).map {
            val isOpen = it.id == open?.id
            val detail = if (isOpen) "Playing" else it.timeLeft ?: if (it.completed) "Watched" else lengthOf(it.duration)
            Item(it.titleInWork, if (isOpen) AppEvent.Close else resume(it), "file ${it.id}", detail = detail, selected = isOpen)
        }
        val note = if (query in state.answers) state.answers[query]?.problem?.message else "Loading…"
        return menuPage(seasonTitle(season), items.ifEmpty { listOf(Item("Close", AppEvent.Close)) }, note)
    }
}

/** Of the versions of an episode, it keeps [preferred] or else the first, which is the best. */
private fun List<MediaFile>.oneVersionEach(preferred: MediaFile?) = groupBy { (it.placeInWork ?: "file ${it.id}") to it.work?.part }.values
    .map { versions -> versions.find { it.id == preferred?.id } ?: versions.first() }

internal val AppState.speed: Float get() = playback?.let { history.choiceFor(it.file).speed } ?: 1f

private fun formatSpeed(speed: Float) = "${speed.toString().removeSuffix(".0")} ×"

data object SpeedDialog : Dialog {
    override fun page(state: AppState): Page {
        val speeds = listOf(0.5f, 0.75f, 1f, 1.25f, 1.5f, 1.75f, 2f)
        return menuPage("Speed", speeds.map { Item(formatSpeed(it), PlayerEvent.SetSpeed(it), selected = it == state.speed) })
    }
}

private val AppState.endOfChapter: String get() = if (playback?.file?.isInBook == true) "End of the chapter" else "End of the song"

private val AppState.sleepTimer: SleepTimer? get() = playback?.sleepTimer?.takeUnless { it.isOver(now) }

/** When the sleep timer pauses, or null if it is off. */
internal val AppState.sleepNote: String?
    get() = sleepTimer?.let { if (it is SleepTimer.After) "${(it.endsAt - now + 59_999) / 60_000} min" else endOfChapter }

data object SleepDialog : Dialog {
    override fun page(state: AppState): Page {
        val timer = state.sleepTimer
        val off = Item("Off", PlayerEvent.SetSleepTimer(null), selected = timer == null)
        val times = listOf(5, 15, 30, 45, 60).map {
            Item("$it minutes", PlayerEvent.SetSleepTimer(SleepTimer.After(it)), selected = it == (timer as? SleepTimer.After)?.minutes)
        }
        val atEnd = Item(state.endOfChapter, PlayerEvent.SetSleepTimer(SleepTimer.EndOfChapter), selected = timer == SleepTimer.EndOfChapter)
        return menuPage("Sleep timer", listOf(off) + times + atEnd)
    }
}

data object QualityDialog : Dialog {
    override fun page(state: AppState): Page {
        val ladder = state.playback?.ladder
        val qualities = ladder?.plan?.qualities.orEmpty()
        val best = Item("Best", PlayerEvent.ChooseQuality(null), selected = qualities.none { it.height == ladder?.quality })
        val smaller = qualities.map {
            val rate = "%.1f Mbit/s".format(Locale.ROOT, it.bitrate / 1e6)
            Item("${it.height}p", PlayerEvent.ChooseQuality(it.height), detail = rate, selected = it.height == ladder?.quality)
        }
        return menuPage("Quality", listOf(best) + smaller, listOfNotNull(ladder?.step?.reason, ladder?.plan?.advice).joinToString(" "))
    }
}

private fun AppState.queueItem(song: MediaFile, title: String) =
    Item(title, PlayerEvent.PlayFromQueue(song), "file ${song.id}", detail = formatTime(song.durationMs), selected = song.id == playback?.file?.id)

data object QueueDialog : Dialog {
    override fun page(state: AppState): Page {
        val items = state.playback?.queue?.songs.orEmpty().map { state.queueItem(it, it.label) }
        return menuPage("Queue", items.ifEmpty { listOf(Item("Close", AppEvent.Close)) })
    }
}

data object PlayerMenu : Dialog {
    override fun page(state: AppState): Page {
        val ladder = state.playback?.ladder
        val quality = ladder?.quality?.let { "${it}p" } ?: "Best"
        val zoom = state.playback?.takeIf { it.isVideo }?.zoom
        val zooms = Zoom.entries.map { Item(it.title, PlayerEvent.SetZoom(it), selected = it == zoom) }
        val items = listOf(
            Item("Speed", AppEvent.Open(SpeedDialog), icon = Icon.Speed, detail = formatSpeed(state.speed)),
            Item("Sleep timer", AppEvent.Open(SleepDialog), icon = Icon.Sleep, detail = state.sleepNote ?: "Off").takeIf { state.playback?.isVideo == false },
            Item("Quality", AppEvent.Open(QualityDialog), icon = Icon.Film, detail = quality).takeIf { ladder?.plan != null },
            zoom?.let { Item("Zoom", AppEvent.Open(Choice("Zoom", zooms)), icon = Icon.Photo, detail = it.title) },
            Item("Open in another player", PlayerEvent.OpenElsewhere, icon = Icon.Play),
            Item("Stop", PlayerEvent.Stop, icon = Icon.Close),
        )
        return menuPage("More", items)
    }
}
