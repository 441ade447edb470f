package app.teleplay.core.screen

import app.teleplay.core.api.Access
import app.teleplay.core.api.Change
import app.teleplay.core.api.FileType
import app.teleplay.core.api.Folder
import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.ROOT
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.Page
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.step

data class FileMenu(val file: MediaFile) : Dialog {
    override fun queries(focus: Focus) = listOf(Query.Keeps)

    override fun page(state: AppState): Page {
        val ids = setOf(file.id)
        val owned = state.canChange && file.userId == state.account?.userId
        val screen = state.fullScreen.screen
        val home = state.content(Query.Home).takeIf { screen == HomeScreen }
        val row = when {
            file.startAt > 0 || home?.continueWatching.orEmpty().any { it.id == file.id } -> "Continue watching"
            home?.nextUp.orEmpty().any { it.id == file.id } -> "Next up"
            else -> null
        }
        val items = listOf(
            Item("Select", FolderEvent.Toggle(file)).takeIf { screen is FolderScreen && !state.isTv },
            Item("Play from the beginning", PlayerEvent.Play(file, 0)).takeIf { file.playable },
            file.work?.takeIf {
                it.id != (screen as? WorkScreen)?.work?.id
            }?.let { Item("Go to the ${if (it.book) "book" else it.kind.name.lowercase()}", AppEvent.Open(WorkScreen(it.toWork()))) },
            state.keepItem(KeepTarget(fileId = file.id), file.label, file.kept)?.copy(icon = null).takeIf { file.playable },
            Item("Add to the queue", PlayerEvent.Enqueue(file)).takeIf { file.fileType == FileType.Audio && state.playback?.queue != null },
            Item(if (file.favorite) "Remove from favourites" else "Add to favourites", change(Change.Favourite(ids, !file.favorite)), "favourite"),
            Item(if (file.completed) "Mark as not watched" else "Mark as watched", change(Change.Watched(ids, !file.completed)), "watched")
                .takeIf { file.fileType == FileType.Video },
            row?.let { Item("Remove from $it", change(Change.Dismiss(file))) },
            Item("Download", startDownloads(listOf(file))).takeIf { !state.isTv && state.downloads.none { it.file.id == file.id } },
            Item("Open in another app", AppEvent.Run(ServerEffect.OpenElsewhere(file, file.startAt * 1_000L))),
            Item("Jump to a letter", AppEvent.Open(LettersDialog)).takeIf { screen is FolderScreen && screen.hasLetters(state) },
            Item("Rename", askText("Rename", file.fileName) { change(Change.Rename(file.id, withExtension(it, file.fileName))) }).takeIf { owned },
            Item("Move to…", AppEvent.Open(MoveDialog(ids))).takeIf { owned },
            Item("Delete", trash(ids, ask = state.usesKeys)).takeIf { owned },
        )
        return menuPage(file.label, items, "${file.fileName} · ${formatSize(file.fileSize)}")
    }
}

data class FolderMenu(val folder: Folder) : Dialog {
    override fun queries(focus: Focus) = listOf(Query.Keeps)

    override fun page(state: AppState): Page {
        val text = "The folder moves to the trash with ${countOf(folder.totalCount, "file")}. The web app can restore it."
        val ownerItems = listOf(
            Item("Rename", askText("Rename", folder.name) { change(Change.RenameFolder(folder.id, it.trim())) }),
            Item("Delete", AppEvent.Open(Question("Delete ${folder.name}?", text, "Delete", change(Change.TrashFolder(folder.id))))),
        )
        val open = Item("Open", AppEvent.Open(FolderScreen(folder)))
        val keep = state.keepItem(KeepTarget(folderId = folder.id), folder.name)?.copy(icon = null)
        return menuPage(folder.name, listOf(open, keep) + ownerItems.filter { folder.access == Access.Owner && state.canChange })
    }
}

/** Lists the folders that files can be moved to, with their paths. */
data class MoveDialog(val ids: Set<Int>, val search: String = "") : Dialog {
    private data class Find(val text: String) : Event

    override fun queries(focus: Focus) = listOf(Query.AllFolders)

    override fun reduce(event: Event, state: AppState) = if (event is Find) state.withScreen(copy(search = event.text.trim())).step() else null

    override fun page(state: AppState): Page {
        val answer = state.answers[Query.AllFolders]
        val folders = answer?.content?.folders.orEmpty().associateBy { it.id }
        fun path(folder: Folder) = generateSequence(folder) { folders[it.parentId] }.take(MAX_DEPTH).toList().asReversed().joinToString(" / ") { it.name }
        val targets = folders.values.filter { it.access != Access.View }
            .map { Item(path(it), change(Change.Move(ids, it.id)), "folder ${it.id}", Icon.Folder, it.ownerName?.let { name -> "From $name" }) }
            .filter { it.title.contains(search, ignoreCase = true) }
            .sortedBy { it.title.lowercase() }
        val find = Item("Find a folder", askText("Find a folder", search, ::Find), icon = Icon.Search, detail = search, keepsDialog = true)
        val root = Item(rootFolder.name, change(Change.Move(ids, ROOT)), "root", Icon.Home)
        return menuPage("Move ${countOf(ids.size, "file")} to", listOf(find, root) + targets, if (answer == null) "Loading…" else answer.problem?.message)
    }
}

private const val MAX_DEPTH = 64

internal fun change(change: Change) = LibraryEvent.Apply(change)

internal fun startDownloads(files: List<MediaFile>) = AppEvent.Run(ServerEffect.StartDownloads(files))

/** One file is deleted at once on a touch screen, where Undo is within reach. */
internal fun trash(ids: Set<Int>, ask: Boolean): Event {
    val trash = change(Change.Trash(ids))
    return if (ask) AppEvent.Open(Question("Delete ${countOf(ids.size, "file")}?", "The web app can restore files from the trash.", "Delete", trash)) else trash
}

/** A new name keeps the extension of the old one. */
internal fun withExtension(typed: String, old: String): String {
    val name = typed.trim()
    val extension = "." + old.substringAfterLast('.', "")
    return if (name.isEmpty() || extension.length !in 2..6 || name.endsWith(extension, ignoreCase = true)) name else name + extension
}
