package app.teleplay.core.screen

import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.ListChange
import app.teleplay.core.api.Listed
import app.teleplay.core.api.MediaList
import app.teleplay.core.api.Query
import app.teleplay.core.api.shownName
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
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

/** Where an [item] stands in a [list]. The first position is 0. */
data class ListPlace(val list: MediaList, val item: Listed, val position: Int) {
    val play: Event get() = AppEvent.Run(ServerEffect.PlayList(list.id, position))
}

data class ListMenu(val list: MediaList) : Dialog {
    override fun queries(focus: Focus) = listOf(Query.Keeps)

    override fun page(state: AppState) = menuPage(list.shownName, state.listCommands(list).ifEmpty { listOf(closeItem()) })
}

internal fun AppState.listCommands(list: MediaList): List<Item> {
    val text = t("Its films and songs stay in the library.")
    val delete = Question(t("Delete {name}?", "name" to list.shownName), text, t("Delete"), change(ListChange.Delete(list.id)))
    return listOfNotNull(
        Item(tIn("verb", "Play"), AppEvent.Run(ServerEffect.PlayList(list.id)), "play", Icon.Play).takeIf { list.count > 0 },
        Item(t("Shuffle"), AppEvent.Run(ServerEffect.PlayList(list.id, shuffle = true)), "shuffle", Icon.Shuffle).takeIf { list.count > 0 },
        keepItem(KeepTarget(listId = list.id), list.shownName),
        Item(t("Rename"), askListName(t("Rename"), list.shownName) { ListChange.Rename(list.id, it) }, "rename", Icon.Edit).takeIf { list.isPlaylist },
        Item(t("Delete"), AppEvent.Open(delete), "delete", Icon.Delete).takeIf { list.isPlaylist },
    )
}

internal fun askListName(title: String, name: String, then: (String) -> ListChange) =
    askText(title, name) { if (it.isBlank()) AppEvent.Notify(t("A playlist needs a name.")) else change(then(it.trim())) }

internal fun newPlaylistItem(first: Listed?) =
    Item(t("New playlist"), askListName(t("New playlist"), "") { ListChange.Create(it, first) }, "new-playlist", Icon.Add)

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
        return Page(t("Add to a playlist"), rows, if (answer == null) t("Loading…") else answer.problem?.shownMessage)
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
            Item(title, change(ListChange.Move(list.id, item, to)).takeIf { to != position && to in 0 until list.count }, icon.name, icon, keepsDialog = true)
        val items = listOf(
            move(tIn("move in a list", "Earlier"), Icon.Up, position - 1),
            move(tIn("move in a list", "Later"), Icon.Down, position + 1),
            move(t("To the beginning"), Icon.Previous, 0),
            move(t("To the end"), Icon.Next, list.count - 1),
            Item(t("Done"), AppEvent.Close, "done", Icon.Check),
        )
        return menuPage(t("Move in {name}", "name" to list.shownName), items, t("Place {number} of {total}", "number" to position + 1, "total" to list.count))
    }
}
