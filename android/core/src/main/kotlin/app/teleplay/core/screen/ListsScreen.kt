package app.teleplay.core.screen

import app.teleplay.core.api.FAVOURITES
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Query
import app.teleplay.core.api.WATCH_LATER
import app.teleplay.core.api.shownName
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

/** Watch later, the favourites and the playlists of the profile. */
data object ListsScreen : Screen {
    private val query = Query.AllLists()

    override fun queries(focus: Focus) = listOf(query)

    override fun page(state: AppState): Page {
        val cards = state.content(query)?.lists.orEmpty().map {
            val icon = mapOf(WATCH_LATER to Icon.Later, FAVOURITES to Icon.Heart)[it.id] ?: Icon.Playlist
            val open = AppEvent.Open(ListScreen(it))
            val pictures = it.pictureUrls.map(::Picture)
            Item(it.shownName, open, "list ${it.id}", icon, entryCount(it.count), marks = listOf(icon), menu = ListMenu(it), mosaic = pictures)
        }
        val rows = state.rowsOrMessage(listOf(query), message(t("No lists yet")), listOf(state.grid("lists", cards)))
        return Page(t("Lists"), listOf(state.listTabs(), PageRow("tools", RowStyle.Tools, listOf(newPlaylistItem(null)))) + rows)
    }
}

internal fun AppState.listTabs() = tabs(if (isTv) Icon.Playlist else Icon.Home)

internal fun entryCount(count: Int) = if (count == 0) tIn("a list", "Empty") else plural(count, "{count} title", "{count} titles")
