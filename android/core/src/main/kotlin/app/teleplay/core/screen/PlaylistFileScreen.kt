package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.ListChange
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Query
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn
import kotlin.random.Random

/** An .m3u file with the files that it names. It becomes a list only on request. */
data class PlaylistFileScreen(val file: MediaFile) : Screen {
    private data class PlayFrom(val position: Int, val shuffle: Boolean = false) : Event

    private val query = Query.PlaylistFile(file.id)
    private val name get() = file.fileName.substringBeforeLast('.').ifBlank { t("Playlist") }

    override fun queries(focus: Focus) = listOf(query)

    override fun reduce(event: Event, state: AppState): Step? {
        if (event !is PlayFrom) return null
        val files = state.content(query)?.entries.orEmpty().drop(event.position).mapNotNull { it.file }
        return handle(state, PlayerEvent.PlayAll(if (event.shuffle) files.shuffled(Random(state.now)) else files))
    }

    override fun page(state: AppState): Page {
        val content = state.content(query) ?: Content()
        val entries = content.entries
        val (found, missing) = entries.partition { it.file != null }
        val cards = state.entriesRow(entries.size, found.take(PAGE_SIZE)) { page, shape ->
            (page * PAGE_SIZE until minOf(entries.size, (page + 1) * PAGE_SIZE)).map { position ->
                val card = state.entryCard(entries[position], shape)
                card.copy(id = "entry $position", event = if (card.file?.playable == true) PlayFrom(position) else card.event)
            }
        }
        val buttons = listOf(
            Item(tIn("verb", "Play"), PlayFrom(0), "play", Icon.Play),
            Item(t("Shuffle"), PlayFrom(0, shuffle = true), "shuffle", Icon.Shuffle),
            Item(t("Save as list"), askListName(t("Save as list"), name) { ListChange.Create(it, fromFile = file.id) }, "save-list", Icon.Add),
        )
        val all = if (content.more) plural(entries.size, "The first {count} title", "The first {count} titles") else entryCount(entries.size)
        val count = if (missing.isEmpty()) all else "$all · " + plural(missing.size, "{count} not found", "{count} not found")
        val rows = listOf(PageRow("buttons", RowStyle.Buttons, buttons.filter { found.isNotEmpty() }), cards)
        val shown = state.rowsOrMessage(listOf(query), message(t("This playlist names no files")), rows)
        return Page(name, listOf(state.tabs(Icon.Folder)) + shown, count.takeIf { entries.isNotEmpty() })
    }
}
