package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.FAVOURITES
import app.teleplay.core.api.FileType
import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.ListChange
import app.teleplay.core.api.Listed
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.WATCH_LATER
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkKind
import app.teleplay.core.download.Download
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.ServerEffect

/** What can be done with a work or a file. The [usual] commands stand before More, as far as they have room. */
internal class CommandSet(usual: List<Item?>, rare: List<Item?>) {
    private val all = (usual + rare).filterNotNull().distinctBy { it.id }
    private val first = usual.filterNotNull().distinctBy { it.id }.take(MAX_BEFORE_MORE)

    /** The commands that have a button on the page of a work. */
    val buttons: List<Item> get() = all.filter { it.id in onPage }

    fun menu(part: MenuPart, more: Dialog): List<Item> {
        val items = when (part) {
            MenuPart.First -> if (all.size > first.size) first + Item("More", AppEvent.Open(more), icon = Icon.More) else first
            MenuPart.More -> all.drop(first.size)
            MenuPart.NotOnPage -> all.filter { it.id !in onPage }
        }
        return items.map { it.copy(selected = false) }.ifEmpty { listOf(Item("Close", AppEvent.Close)) }
    }
}

private const val MAX_BEFORE_MORE = 8
private val onPage = setOf("play", "restart", "versions", listCommandId(WATCH_LATER), listCommandId(FAVOURITES), "watched", "download")

/** A menu has only one command that removes from a list. */
private fun listCommandId(list: Int) = "list $list"

/** The first command plays. Those that need all files of the work appear with its details. */
internal fun AppState.workCommands(work: Work, version: MediaFile? = null, place: ListPlace? = null): CommandSet {
    val file = version ?: work.play ?: return CommandSet(placeItems(place), emptyList())
    val isFilm = work.kind == WorkKind.Film
    val listed = Listed(workId = work.id)
    val files = version?.let(::listOf) ?: work.mainFiles
    val first = work.mainFiles.firstOrNull()?.takeIf { work.book } ?: file
    val keep = work.seriesKey?.let { keepItem(KeepTarget(seriesKey = it), work.title) }
        ?: keepItem(KeepTarget(fileId = file.id), work.title, file.kept).takeIf { isFilm && file.work?.role != "part" }
    val wanted = if (file.work?.role == "version") listOf(file) else work.mainFiles.filter { work.kind == WorkKind.Album || !it.completed }
    val usual = playItems(file, first, if (work.book) work.timeLeftFrom(file) else file.timeLeft) + placeItems(place) + listOf(
        version?.let { selectItem(it) },
        laterItem(listed, work.watchLater),
        favouriteItem(work, file),
        watchedItem(work).takeIf { work.mainFiles.isNotEmpty() && work.kind != WorkKind.Album },
        playlistItem(listed),
        goToItem(work),
        dismissItem(file),
        downloadItem(wanted),
    )
    val rare = listOf(playFromItem(place), versionsItem(work), keep, elsewhereItem(file).takeIf { isFilm }, lettersItem())
    return CommandSet(usual, rare + (if (isFilm) ownerItems(files) else emptyList()) + detailsItem(work.shownTitle, files))
}

internal fun AppState.fileCommands(file: MediaFile, place: ListPlace?): CommandSet {
    val files = listOf(file)
    val listed = Listed(fileId = file.id)
    val favourite = favouriteItem(file.favorite, Change.Favourite(setOf(file.id), !file.favorite))
    val ofAnyFile = listOf(elsewhereItem(file), lettersItem()) + ownerItems(files) + detailsItem(file.label, files)
    if (!file.playable) return CommandSet(placeItems(place) + selectItem(file) + favourite + downloadItem(files) + ofAnyFile, emptyList())
    val isVideo = file.fileType == FileType.Video
    val usual = playItems(file, file, file.timeLeft) + placeItems(place) + listOf(
        selectItem(file),
        Item("Add to the queue", PlayerEvent.Enqueue(file), icon = Icon.Next).takeIf { !isVideo && playback?.isVideo == false },
        laterItem(listed, content(Query.AllLists(listed))?.lists.orEmpty().any { it.id == WATCH_LATER && it.contains }).takeIf { isVideo },
        favourite,
        watchedItem(files, file.completed).takeIf { isVideo },
        playlistItem(listed),
        file.work?.let { goToItem(it.toWork()) },
        dismissItem(file),
        downloadItem(files),
    )
    return CommandSet(usual, listOf(playFromItem(place), keepItem(KeepTarget(fileId = file.id), file.label, file.kept)) + ofAnyFile)
}

private fun playItems(file: MediaFile, first: MediaFile, left: String?): List<Item?> {
    val started = file.startAt > 0 || first.id != file.id
    val title = listOfNotNull(if (started) "Resume" else "Play", file.placeInWork).joinToString(" ")
    return listOf(
        Item(title, resume(file), "play", Icon.Play, left.takeIf { started }, file = file),
        Item("From the start", PlayerEvent.Play(first, 0), "restart", Icon.Previous).takeIf { started },
    )
}

/** The rest of a book, or null until its details have arrived. */
private fun Work.timeLeftFrom(file: MediaFile) = lengthOf(mainFiles.dropWhile { it.id != file.id }.sumOf { it.duration } - file.startAt)?.let { "$it left" }

private fun placeItems(place: ListPlace?): List<Item?> {
    val list = place?.list?.takeUnless { it.isCollection } ?: return emptyList()
    return listOf(
        Item("Remove from this list", change(ListChange.Include(list.id, place.item, false)), listCommandId(list.id), Icon.Close),
        Item("Move in this list", AppEvent.Open(ReorderDialog(place)), icon = Icon.Sort).takeIf { list.count > 1 },
    )
}

private fun playFromItem(place: ListPlace?) = place?.let { Item("Play the list from here", it.play, icon = Icon.Playlist) }

private fun AppState.laterItem(item: Listed, isIn: Boolean): Item? {
    val title = if (isIn) "Remove from Watch later" else "Watch later"
    return Item(title, change(ListChange.Include(WATCH_LATER, item, !isIn)), listCommandId(WATCH_LATER), Icon.Later, selected = isIn).takeIf { hasLists }
}

private fun AppState.playlistItem(item: Listed) = Item("Add to a playlist", AppEvent.Open(PlaylistsDialog(item)), icon = Icon.Playlist).takeIf { hasLists }

private fun favouriteItem(isIn: Boolean, toggle: Change) =
    Item(if (isIn) "Remove favourite" else "Favourite", change(toggle), listCommandId(FAVOURITES), Icon.Heart, selected = isIn)

/** On a server without lists, only files are favourites. */
private fun AppState.favouriteItem(work: Work, file: MediaFile): Item? {
    if (hasLists) return favouriteItem(work.favorite, ListChange.Include(FAVOURITES, Listed(workId = work.id), !work.favorite))
    val marked = work.mainFiles.filter { it.favorite }.map { it.id }.toSet()
    return favouriteItem(marked.isNotEmpty(), Change.Favourite(marked.ifEmpty { setOf(file.id) }, marked.isEmpty()))
        .takeIf { work.kind == WorkKind.Film && work.mainFiles.isNotEmpty() }
}

/** A [series] asks first, because the marks of its episodes cannot be restored. */
private fun watchedItem(files: List<MediaFile>, watched: Boolean, series: String? = null): Item {
    val title = if (watched) "Mark not watched" else "Mark watched"
    val mark = change(Change.Watched(files.map { it.id }.toSet(), !watched))
    val event = series?.let { AppEvent.Open(Question(it, "This changes all its episodes.", title, mark)) } ?: mark
    return Item(title, event, "watched", Icon.Check, selected = watched)
}

private fun watchedItem(work: Work) = watchedItem(work.mainFiles, work.watched, work.title.takeIf { work.kind == WorkKind.Series })

private fun AppState.goToItem(work: Work) =
    Item("Go to the ${if (work.book) "book" else work.kind.name.lowercase()}", AppEvent.Open(WorkScreen(work)), icon = work.kind.icon)
        .takeIf { work.id != (fullScreen.screen as? WorkScreen)?.work?.id }

private fun AppState.dismissItem(file: MediaFile): Item? {
    val home = content(Query.Home).takeIf { fullScreen.screen == HomeScreen }
    val row = when {
        file.startAt > 0 || home?.continueWatching.orEmpty().any { it.id == file.id } -> "Continue watching"
        home?.nextUp.orEmpty().any { it.id == file.id } -> "Next up"
        else -> return null
    }
    return Item("Remove from $row", change(Change.Dismiss(file)), icon = Icon.Close)
}

private fun AppState.downloadItem(files: List<MediaFile>): Item? {
    val missing = files.filter { one -> downloads.none { it.file.id == one.id } }
    if (isTv || missing.isEmpty()) return null
    val space = "They need ${formatSize(missing.sumOf { it.fileSize })} on this device."
    val question = Question("Download ${countOf(missing.size, "file")}?", space, "Download", startDownloads(missing), risky = false)
    return Item("Download", if (missing.size > 1) AppEvent.Open(question) else question.event, "download", Icon.Download)
}

private fun versionsItem(work: Work): Item? {
    val versions = work.filesAs("version").mapIndexed { index, file ->
        val title = file.work?.label ?: "Version ${index + 1}"
        val quality = (listOfNotNull(file.media?.resolution) + file.badges).distinct() - title
        Item(title, resume(file), "file ${file.id}", detail = quality.joinToString(" · "))
    }
    return Item("Versions", AppEvent.Open(Choice("Versions", versions)), "versions", Icon.Versions).takeIf { versions.size > 1 }
}

private fun AppState.selectItem(file: MediaFile) =
    Item("Select", FolderEvent.Toggle(file), icon = Icon.Chapters).takeIf { fullScreen.screen is FolderScreen && !isTv }

private fun AppState.lettersItem() =
    Item("Jump to a letter", AppEvent.Open(LettersDialog), icon = Icon.Sort).takeIf { (fullScreen.screen as? FolderScreen)?.hasLetters(this) == true }

private fun elsewhereItem(file: MediaFile) =
    Item("Open in another app", AppEvent.Run(ServerEffect.OpenElsewhere(file, file.startAt * 1_000L)), icon = Icon.Forward)

private fun AppState.ownerItems(files: List<MediaFile>): List<Item?> {
    if (!canChange || files.isEmpty() || files.any { it.userId != account?.userId }) return emptyList()
    val ids = files.map { it.id }.toSet()
    val rename = files.singleOrNull()?.let { file -> askText("Rename", file.fileName) { change(Change.Rename(file.id, withExtension(it, file.fileName))) } }
    return listOf(
        rename?.let { Item("Rename", it, icon = Icon.Edit) },
        Item("Move to…", AppEvent.Open(MoveDialog(ids)), icon = Icon.Folder),
        Item("Delete", trash(ids, ask = usesKeys || ids.size > 1), icon = Icon.Delete),
    )
}

private fun detailsItem(title: String, files: List<MediaFile>): Item? {
    val text = when (files.size) {
        0 -> return null
        in 1..MAX_NAMED_FILES -> files.joinToString("\n") { listOfNotNull(it.fileName, it.media?.resolution, formatSize(it.fileSize)).joinToString(" · ") }
        else -> "${countOf(files.size, "file")} · ${formatSize(files.sumOf { it.fileSize })}"
    }
    return Item("Details", AppEvent.Open(Information(title, text)), icon = Icon.Info)
}

private const val MAX_NAMED_FILES = 4
