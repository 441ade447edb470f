package app.teleplay.core.screen

import app.teleplay.core.api.Access
import app.teleplay.core.api.Change
import app.teleplay.core.api.Folder
import app.teleplay.core.api.Query
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.step
import app.teleplay.core.text.plural
import app.teleplay.core.text.t

/** Leads through the folders to the one that gets the files. [path] has the folders that were opened. */
data class MoveDialog(val ids: Set<Int>, val path: List<Folder> = emptyList(), val search: String = "", val pageNumber: Int = 0) : Dialog {
    private data class Find(val text: String) : Event

    private val folder = path.lastOrNull() ?: rootFolder
    private val query = if (search.isEmpty()) Query.Children(folder.id, pageNumber, withSeries = false) else Query.FolderSearch(search)

    override fun queries(focus: Focus) = listOf(query)

    override fun reduce(event: Event, state: AppState) = when {
        event is Find -> state.withScreen(MoveDialog(ids, search = event.text.trim())).step()
        pageNumber > 0 -> state.backTo(copy(pageNumber = pageNumber - 1), event)
        path.isNotEmpty() || search.isNotEmpty() -> state.backTo(MoveDialog(ids, path.dropLast(1)), event)
        else -> null
    }

    override fun page(state: AppState): Page {
        val answer = state.answers[query]
        val here = Item(t("Move here"), change(Change.Move(ids, folder.id)), "here", Icon.Check).takeIf { search.isEmpty() && folder.access != Access.View }
        val find = Item(t("Find a folder"), askText(t("Find a folder"), search, ::Find), "find-folder", Icon.Search, detail = search, keepsDialog = true)
        val folders = answer?.content?.folders.orEmpty().map {
            Item(it.name, AppEvent.Open(MoveDialog(ids, path + it)), "folder ${it.id}", Icon.Folder, it.ownerName?.let(::fromPerson))
        }
        val more = Item(t("More folders"), AppEvent.Open(copy(pageNumber = pageNumber + 1)), "more-folders", Icon.More).takeIf { answer?.content?.more == true }
        val title = when {
            search.isNotEmpty() -> plural(ids.size, "Move {count} file to which folder?", "Move {count} files to which folder?")
            path.isEmpty() -> plural(ids.size, "Move {count} file to Library", "Move {count} files to Library")
            else -> plural(ids.size, "Move {count} file to {folder}", "Move {count} files to {folder}", "folder" to folder.name)
        }
        val note = if (answer == null) t("Loading…") else answer.problem?.shownMessage
        return menuPage(title, listOf(here, find) + folders + more, note)
    }
}
