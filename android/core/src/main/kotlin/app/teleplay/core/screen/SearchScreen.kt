package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.FileType
import app.teleplay.core.api.Filter
import app.teleplay.core.api.Query
import app.teleplay.core.api.WorkKind
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step

sealed interface SearchEvent : Event {
    data class SetText(val text: String) : SearchEvent

    data class SetFilter(val filter: Filter) : SearchEvent
}

/** Searches while the user types. A television gets a keyboard of the app's own, because the system's one hides the results. */
data class SearchScreen(val text: String = "", val filter: Filter = Filter.All) : Screen {
    private val query = Query.Search(text.trim(), filter)

    override fun queries(focus: Focus) = listOfNotNull(query.takeIf { it.text.isNotEmpty() })

    override fun reduce(event: Event, state: AppState): Step? = when (event) {
        is SearchEvent.SetText -> state.withScreen(copy(text = event.text)).step()

        is SearchEvent.SetFilter -> state.withScreen(copy(filter = event.filter)).step()

        is LibraryEvent.OpenFile, is AppEvent.Open -> {
            val isNew = query.text.isNotEmpty() && state.history.searches.firstOrNull() != query.text
            if (isNew) handle(state.copy(history = state.history.withSearch(query.text)), event) else null
        }

        else -> null
    }

    override fun page(state: AppState): Page {
        val filters = Filter.entries.map { Item(it.title, SearchEvent.SetFilter(it), selected = it == filter) }
        val input = if (state.isTv) keyboard() else listOf(PageRow("filters", RowStyle.Tools, filters))
        val found = if (query.text.isEmpty()) recent(state) else results(state)
        return Page(null, listOf(state.tabs(Icon.Search)) + input + found.map { it.copy(beside = state.isTv) })
    }

    private fun keyboard(): List<PageRow> {
        val tools = listOf(
            Item("Speak", listen, icon = Icon.Microphone),
            Item("Space", SearchEvent.SetText("$text "), icon = Icon.Space),
            Item("Delete", SearchEvent.SetText(text.dropLast(1)), icon = Icon.Backspace),
            Item("Clear", SearchEvent.SetText(""), icon = Icon.Close),
            Item("Other letters", askText("Search", text, SearchEvent::SetText), icon = Icon.Keyboard),
        )
        val keys = (('a'..'z') + ('0'..'9')).map { Item("$it", SearchEvent.SetText(text + it)) }
        return listOf(PageRow("editing", RowStyle.Tools, tools), PageRow("keys", RowStyle.Keys, keys, columns = 6))
    }

    private fun recent(state: AppState): List<PageRow> {
        val searches = state.history.searches.map { Item(it, SearchEvent.SetText(it), icon = Icon.Search) }
        return listOf(
            if (searches.isEmpty()) {
                message(
                    "Search the library",
                    if (state.hasLists) "Type or say a title, a person or a genre." else "Type or say a title, or words from the name of a file.",
                )
            } else {
                PageRow("recent", RowStyle.Menu, searches, "Recent searches")
            },
        )
    }

    private fun results(state: AppState): List<PageRow> {
        // The results of the previous letters stay until the new ones arrive.
        val shown = if (query in state.answers) query else state.answers.keys.lastOrNull { it is Query.Search && query.text.startsWith(it.text.dropLast(1)) }
        val content = shown?.let(state::content) ?: Content()
        val works = content.works.map { it.id }.toSet()
        val files = content.files.filter { it.work?.role != "version" || it.work.id !in works }
        fun section(title: String, cards: List<Item>, shape: CardShape = CardShape.Wide) =
            if (state.isTv) PageRow(title, RowStyle.Strip, cards, title, shape = shape) else state.grid(title, cards, title, shape)
        fun cards(type: FileType) = state.fileCards(files.filter { it.fileType == type })
        val (albums, titles) = content.works.partition { it.kind == WorkKind.Album }
        val rows = listOf(
            section("Films and series", titles.map(::workCard), CardShape.Poster),
            section("Videos", cards(FileType.Video)),
            section("Music", albums.map(::workCard) + cards(FileType.Audio), CardShape.Square),
            section("Photos", cards(FileType.Image)),
            section("Other files", cards(FileType.Document)),
            section("Folders", content.folders.map(::folderCard)),
        )
        val advice = if (filter == Filter.All) "Try fewer words, or only the beginning of a word." else "Try the filter All, or fewer words."
        val more =
            PageRow(
                "more",
                RowStyle.Tools,
                emptyList(),
                text = "These are ${content.files.size} of ${countOf(content.total, "file")}. Type more to find fewer.",
            )
        return state.rowsOrMessage(listOf(query), message("Nothing was found", advice), rows) +
            listOfNotNull(more.takeIf { content.total > content.files.size })
    }

    companion object {
        val listen = AppEvent.Run(DeviceEffect.Listen(SearchEvent::SetText))
    }
}
