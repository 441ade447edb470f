package app.teleplay.core.screen

import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.ListChange
import app.teleplay.core.api.Listed
import app.teleplay.core.api.MediaList
import app.teleplay.core.api.Query
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.reduceLibrary

/** Where an [item] stands in a [list]. The first position is 0. */
data class ListPlace(val list: MediaList, val item: Listed, val position: Int) {
    val play: Event get() = AppEvent.Run(ServerEffect.PlayList(list.id, position))
}

data class ListMenu(val list: MediaList) : Dialog {
    override fun queries(focus: Focus) = listOf(Query.Keeps)

    override fun page(state: AppState) = menuPage(list.name, state.listCommands(list).ifEmpty { listOf(Item("Close", AppEvent.Close)) })
}

internal fun AppState.listCommands(list: MediaList): List<Item> {
    val delete = Question("Delete ${list.name}?", "Its films and songs stay in the library.", "Delete", change(ListChange.Delete(list.id)))
    return listOfNotNull(
        Item("Play", AppEvent.Run(ServerEffect.PlayList(list.id)), icon = Icon.Play).takeIf { list.count > 0 },
        Item("Shuffle", AppEvent.Run(ServerEffect.PlayList(list.id, shuffle = true)), icon = Icon.Shuffle).takeIf { list.count > 0 },
        keepItem(KeepTarget(listId = list.id), list.name),
        Item("Rename", askListName("Rename", list.name) { ListChange.Rename(list.id, it) }, icon = Icon.Edit).takeIf { list.isPlaylist },
        Item("Delete", AppEvent.Open(delete), icon = Icon.Delete).takeIf { list.isPlaylist },
    )
}

internal fun askListName(title: String, name: String, then: (String) -> ListChange) =
    askText(title, name) { if (it.isBlank()) AppEvent.Notify("A playlist needs a name.") else change(then(it.trim())) }

internal fun newPlaylistItem(first: Listed?) = Item("New playlist", askListName("New playlist", "") { ListChange.Create(it, first) }, icon = Icon.Add)

/** Shows which playlists have [item]. A choice adds it or removes it. */
data class PlaylistsDialog(val item: Listed) : Dialog {
    private val query = Query.AllLists(item)

    override fun queries(focus: Focus) = listOf(query)

    override fun page(state: AppState): Page {
        val answer = state.answers[query]
        val lists = answer?.content?.lists.orEmpty().filter { it.isPlaylist }.map {
            val toggle = change(ListChange.Include(it.id, item, !it.contains))
            Item(it.name, toggle, "list ${it.id}", Icon.Playlist, entryCount(it.count), selected = it.contains, keepsDialog = true)
        }
        val rows = listOf(PageRow("menu", RowStyle.Menu, listOf(newPlaylistItem(item)) + lists))
        return Page("Add to a playlist", rows, if (answer == null) "Loading…" else answer.problem?.message)
    }
}

/** Moves an entry. It stays open for further steps. */
data class ReorderDialog(val place: ListPlace) : Dialog {
    override fun reduce(event: Event, state: AppState): Step? {
        if (event !is LibraryEvent.Apply || event.change !is ListChange.Move) return null
        return reduceLibrary(state.withScreen(ReorderDialog(place.copy(position = event.change.position))), event)
    }

    override fun page(state: AppState): Page {
        val (list, item, position) = place
        fun move(title: String, icon: Icon, to: Int) =
            Item(title, change(ListChange.Move(list.id, item, to)).takeIf { to != position && to in 0 until list.count }, icon = icon, keepsDialog = true)
        val items = listOf(
            move("Earlier", Icon.Up, position - 1),
            move("Later", Icon.Down, position + 1),
            move("To the beginning", Icon.Previous, 0),
            move("To the end", Icon.Next, list.count - 1),
            Item("Done", AppEvent.Close, icon = Icon.Check),
        )
        return menuPage("Move in ${list.name}", items, "Place ${position + 1} of ${list.count}")
    }
}
