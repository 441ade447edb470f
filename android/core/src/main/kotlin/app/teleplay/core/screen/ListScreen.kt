package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.FAVOURITES
import app.teleplay.core.api.ListChange
import app.teleplay.core.api.ListEntry
import app.teleplay.core.api.MediaList
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.WATCH_LATER
import app.teleplay.core.api.shownName
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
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
import app.teleplay.core.state.step
import app.teleplay.core.text.t

/** The entries of a list in their order. Only the first page and those around the focus and around [scrolledTo] are loaded. */
data class ListScreen(val list: MediaList, val scrolledTo: Int = 0) : Screen {
    private val first = Query.Entries(list.id)

    override fun queries(focus: Focus): List<Query> {
        val pages = pagesAround(focus.memory[FolderScreen.FILES] ?: 0) + pagesAround(scrolledTo) + 0
        return pages.distinct().sorted().map { Query.Entries(list.id, it) } + Query.Keeps
    }

    override fun reduce(event: Event, state: AppState): Step? = when (event) {
        is AppEvent.Scrolled -> state.withScreen(copy(scrolledTo = event.index)).step()
        change(ListChange.Delete(list.id)) -> handle(state.pop(), event)
        else -> null
    }

    override fun page(state: AppState): Page {
        if (state.answers[first]?.problem?.kind == Problem.Kind.Gone) {
            val gone = message(t("This list no longer exists"), buttons = listOf(Item(t("Back"), AppEvent.Close, "back")))
            return Page(list.shownName, listOf(state.listTabs(), gone))
        }
        val content = state.content(first) ?: Content()
        val shown = content.lists.firstOrNull() ?: list.copy(count = 0)
        val entries = state.entriesRow(shown.count, content.entries) { page, shape ->
            state.content(Query.Entries(list.id, page))?.entries.orEmpty().mapIndexed { index, entry ->
                card(state, entry, ListPlace(shown, entry.listed, page * PAGE_SIZE + index), shape)
            }
        }
        val advice = when (list.id) {
            WATCH_LATER -> t("Choose Watch later in the menu of a film, a series or an album.")
            FAVOURITES -> t("Choose Favourite in the menu of a film, a series or an album.")
            else -> t("Choose Add to a playlist in the menu of a film, a series or an album.")
        }
        val empty = message(t("This list is empty"), advice)
        val buttons = PageRow("buttons", RowStyle.Buttons, if (content.lists.isEmpty()) emptyList() else buttons(state, shown))
        val pages = listOf(first, Query.Entries(list.id, scrolledTo / PAGE_SIZE))
        val rows = listOf(state.listTabs(), buttons) + state.rowsOrMessage(pages, empty, listOf(entries))
        return Page(shown.shownName, rows, entryCount(shown.count).takeIf { shown.count > 0 })
    }

    /** A phone has room for three buttons. */
    private fun buttons(state: AppState, shown: MediaList) = state.listCommands(shown)
        .let { if (state.isTv || it.size <= 3) it else it.take(2) + Item(t("More"), AppEvent.Open(ListMenu(shown)), "more", Icon.More) }

    /** A work opens its page. A song or a video plays, and the rest of the list follows. */
    private fun card(state: AppState, entry: ListEntry, place: ListPlace, shape: CardShape): Item {
        val card = state.entryCard(entry, shape)
        val menu = entry.work?.let { WorkMenu(it, place = place) } ?: entry.file?.let { menuOf(it, place) }
        return card.copy(event = if (entry.file?.playable == true) place.play else card.event, menu = menu)
    }
}

/** A television shows entries in a grid, and a phone as lines. The [first] ones decide the shape of the pictures. */
internal fun AppState.entriesRow(count: Int, first: List<ListEntry>, cardsOf: (page: Int, CardShape) -> List<Item>): PageRow {
    val shape = first.cardShape
    val cards = PagedCards(count) { cardsOf(it, shape) }
    return if (isTv) grid(FolderScreen.FILES, cards, shape = shape) else PageRow(FolderScreen.FILES, RowStyle.Episodes, cards, shape = shape)
}
