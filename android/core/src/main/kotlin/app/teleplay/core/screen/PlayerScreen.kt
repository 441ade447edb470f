package app.teleplay.core.screen

import app.teleplay.core.player.Phase
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.hasNextEpisode
import app.teleplay.core.player.inLastCredits
import app.teleplay.core.player.reachedCredits
import app.teleplay.core.player.seekPast
import app.teleplay.core.player.skippable
import app.teleplay.core.player.withControls
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Key
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step
import java.text.DateFormat
import java.util.Date

/** The controls of [AppState.playback]. While they are hidden, only the timeline or a prompt has the focus. */
data object PlayerScreen : Screen {
    const val TIMELINE = "timeline"
    const val CONTROLS = "controls"

    /** Skip intro, the next episode, or the choices after an error. */
    const val PROMPT = "prompt"

    override fun page(state: AppState): Page {
        val playback = state.playback ?: return Page(null, listOf(PageRow(PROMPT, RowStyle.Buttons, listOf(Item("Back", AppEvent.Close)))))
        val skip = skipButtons(state, playback).takeIf { it.isNotEmpty() }?.let { PageRow(PROMPT, RowStyle.Buttons, it) }
        val timeline = PageRow(TIMELINE, RowStyle.Buttons, listOf(Item("Position", PlayerEvent.SetPlaying(!playback.playing))), text = endTime(state, playback))
        val unlock = PageRow(PROMPT, RowStyle.Buttons, listOf(Item("Unlock", PlayerEvent.Lock(false), icon = Icon.Lock)))
        val rows = when {
            playback.recovery.stopped -> listOf(failure(playback))
            playback.phase == Phase.Ended && playback.isVideo -> listOf(ending(state, playback))
            playback.locked -> listOf(unlock)
            playback.showsControls(state.now) -> listOfNotNull(skip, timeline, PageRow(CONTROLS, RowStyle.Buttons, controls(state, playback)))
            else -> listOf(skip ?: timeline)
        }
        return Page(playback.file.label, rows, playback.recovery.note.takeUnless { playback.recovery.stopped })
    }

    /** Before a scene after the credits, the first button leads to that scene. */
    private fun skipButtons(state: AppState, playback: Playback): List<Item> {
        val part = playback.skippable ?: return emptyList()
        val skip = Item("Skip ${part.kind}", playback.seekPast(part))
        val seconds = playback.countdown(state.now)
        val next = Item(seconds?.let { "Next in $it s" } ?: if (playback.queue == null) "Next episode" else "Next", PlayerEvent.Skip(1), "next", Icon.Next)
        return when {
            !playback.hasNextEpisode || !(playback.reachedCredits || playback.inLastCredits) -> listOf(skip)
            !playback.inLastCredits -> listOf(skip, next)
            playback.skipping.watchesCredits -> emptyList()
            else -> listOf(next, Item("Watch credits", PlayerEvent.WatchCredits))
        }
    }

    private fun Playback.countdown(now: Long): Long? = nextAt?.let { (it - now + 999) / 1_000 }

    private fun endTime(state: AppState, playback: Playback): String? {
        if (!playback.isVideo) return state.sleepNote?.let { "Sleep timer: $it" }
        if (playback.durationMs <= 0 || !playback.showsControls(state.now)) return null
        val leftMs = (playback.durationMs - playback.shownMs) / state.speed
        return "Ends at " + DateFormat.getTimeInstance(DateFormat.SHORT).format(Date(state.now + leftMs.toLong()))
    }

    private fun failure(playback: Playback): PageRow {
        val recovery = playback.recovery
        val buttons = listOfNotNull(
            Item("Open in another player", PlayerEvent.OpenElsewhere).takeIf { recovery.otherPlayerMayHelp },
            Item(if (recovery.silent) "Play without sound" else "Try again", PlayerEvent.Retry),
            Item("Next", PlayerEvent.Skip(1)).takeIf { playback.following(1) != null },
            Item("Close", PlayerEvent.Stop),
        )
        return PageRow(PROMPT, RowStyle.Message, buttons, "This cannot be played", recovery.note)
    }

    private fun ending(state: AppState, playback: Playback): PageRow {
        val title = if (playback.asksIfWatching) "Still watching?" else playback.countdown(state.now)?.let { "Next in $it s" } ?: "Next"
        val play = Item(if (playback.asksIfWatching) "Keep watching" else "Play now", PlayerEvent.Skip(1), icon = Icon.Play)
        return PageRow(PROMPT, RowStyle.Message, listOf(play, Item("Close", PlayerEvent.Stop)), title, playback.next?.label)
    }

    private fun opens(title: String, icon: Icon, dialog: Dialog) = Item(title, AppEvent.Open(dialog), icon = icon)

    private fun Playback.playButton() = Item(if (playing) "Pause" else "Play", PlayerEvent.SetPlaying(!playing), "play", if (playing) Icon.Pause else Icon.Play)

    private fun Playback.nextButton() = Item("Next", PlayerEvent.Skip(1), icon = Icon.Next).takeIf { following(1) != null || followingChapter(1) != null }

    /** A finger cannot find a sentence on a timeline of ten hours, so a phone has buttons for short jumps. A remote control has its arrows. */
    private fun bookControls(state: AppState, playback: Playback) = listOfNotNull(
        playback.playButton(),
        if (state.isTv) Item("Previous", PlayerEvent.Skip(-1), icon = Icon.Previous) else Item("30 s back", PlayerEvent.SeekBy(-30_000), icon = Icon.Rewind),
        if (state.isTv) playback.nextButton() else Item("30 s forward", PlayerEvent.SeekBy(30_000), icon = Icon.Forward),
        opens("Chapters", Icon.Chapters, ChaptersDialog).takeIf { playback.chapters.isNotEmpty() || playback.queue?.songs.orEmpty().size > 1 },
        opens("Speed", Icon.Speed, SpeedDialog).copy(selected = state.speed != 1f),
        opens("Sleep timer", Icon.Sleep, SleepDialog).copy(selected = state.sleepNote != null),
        opens("More", Icon.More, PlayerMenu),
    )

    private fun controls(state: AppState, playback: Playback): List<Item> {
        if (playback.file.isInBook) return bookControls(state, playback)
        val queue = playback.queue.takeUnless { playback.isVideo }
        return listOfNotNull(
            playback.playButton(),
            queue?.let { Item("Previous", PlayerEvent.Skip(-1), icon = Icon.Previous) },
            playback.nextButton(),
            queue?.let { Item("Shuffle", PlayerEvent.ToggleShuffle, icon = Icon.Shuffle, selected = it.shuffled) },
            queue?.let { Item("Repeat", PlayerEvent.ToggleRepeat, icon = Icon.Repeat, selected = it.repeats) },
            playback.queue?.let { opens("Queue", Icon.Playlist, QueueDialog) },
            playback.file.work?.takeIf { playback.file.isEpisode && playback.queue == null }?.let { opens("Episodes", Icon.Series, EpisodesDialog(it.id)) },
            opens("Subtitles", Icon.Subtitles, SubtitlesDialog).takeIf { playback.isVideo },
            opens("Sound", Icon.Sound, SoundDialog).takeIf { playback.audioTracks.size > 1 },
            opens("Chapters", Icon.Chapters, ChaptersDialog).takeIf { playback.chapters.isNotEmpty() },
            Item("Lock", PlayerEvent.Lock(true), icon = Icon.Lock).takeIf { playback.isVideo && !state.isTv },
            opens("More", Icon.More, PlayerMenu),
        )
    }

    override fun reduce(event: Event, state: AppState): Step? {
        val playback = state.playback ?: return null
        if (event is AppEvent.Touched && event.row == CONTROLS) state.withControls().let { if (it != state) return handle(it, event) }
        val key = (event as? AppEvent.Pressed)?.key ?: return null
        val asks = playback.locked || state.page.rows.first().style == RowStyle.Message
        val shown = playback.showsControls(state.now)
        val row = state.top.focus.row
        val neighbour = state.top.focus.move(state.page, key).takeIf { row == PROMPT && it.row == PROMPT && it.index != state.top.focus.index }
        return when {
            key == Key.Back -> back(state, playback, asks)

            asks -> null

            key == Key.Menu -> state.push(PlayerMenu).step()

            neighbour != null && playback.seek == null -> state.withFocus(neighbour).step()

            (key == Key.Left || key == Key.Right) && row != CONTROLS ->
                handle(state, PlayerEvent.SeekStep(if (key == Key.Left) -1 else 1)).then { it.focusOn(TIMELINE).step() }

            key == Key.Ok && playback.seek?.pending == true -> handle(state, PlayerEvent.CommitSeek)

            key == Key.Ok -> state.focusedItem?.event?.let { handle(if (row == PROMPT) state else state.withControls().focusOn(row), it) }

            key in setOf(Key.Up, Key.Down) && !shown -> state.withControls().focusOn(if (key == Key.Down) CONTROLS else TIMELINE).step()

            key in setOf(Key.Up, Key.Down, Key.Left, Key.Right) -> state.withControls().withFocus(state.top.focus.move(state.page, key)).step()

            else -> null
        }
    }

    /** Back undoes a seek, then hides the controls, then leaves. Music continues to play. */
    private fun back(state: AppState, playback: Playback, asks: Boolean): Step? = when {
        playback.seek != null -> handle(state, PlayerEvent.CancelSeek)

        !playback.isVideo && !asks -> null

        !asks && state.usesKeys && playback.phase == Phase.Ready && playback.showsControls(state.now) ->
            handle(state, PlayerEvent.ShowControls(false))

        else -> handle(state, PlayerEvent.Stop)
    }

    private fun AppState.focusOn(id: String?): AppState {
        val row = page.row(id)?.takeIf { top.screen == PlayerScreen } ?: return this
        return withFocus(top.focus.at(page, row, top.focus.memory[row.id] ?: 0))
    }
}
