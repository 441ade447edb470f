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
import app.teleplay.core.api.shownLabel
import app.teleplay.core.download.Download
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

/** What can be done with a work or a file. The [usual] commands stand before More, as far as they have room. */
internal class CommandSet(usual: List<Item?>, rare: List<Item?>) {
    private val all = (usual + rare).filterNotNull().distinctBy { it.id }
    private val first = usual.filterNotNull().distinctBy { it.id }.take(MAX_BEFORE_MORE)

    /** The commands that have a button on the page of a work. */
    val buttons: List<Item> get() = all.filter { it.id in onPage }

    fun menu(part: MenuPart, more: Dialog): List<Item> {
        val items = when (part) {
            MenuPart.First -> if (all.size > first.size) first + Item(t("More"), AppEvent.Open(more), "more", Icon.More) else first
            MenuPart.More -> all.drop(first.size)
            MenuPart.NotOnPage -> all.filter { it.id !in onPage }
        }
        return items.map { it.copy(selected = false) }.ifEmpty { listOf(closeItem()) }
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
        ?: keepItem(KeepTarget(fileId = file.id, wholeFilm = version == null), work.title, file.kept).takeIf { isFilm }
    val wanted = if (file.work?.role == "version") listOf(file) else work.chosenFiles(file).filter { work.kind == WorkKind.Album || !it.completed }
    val usual = playItems(file, first, if (work.book) work.timeLeftFrom(file) else file.timeLeft) + placeItems(place) + listOf(
        version?.let { selectItem(it) },
        laterItem(listed, work.watchLater),
        favouriteItem(work.favorite, ListChange.Include(FAVOURITES, listed, !work.favorite)),
        watchedItem(work).takeIf { work.mainFiles.isNotEmpty() && work.kind != WorkKind.Album },
        playlistItem(listed),
        goToItem(work),
        dismissItem(file),
        downloadItem(wanted),
    )
    val rare = listOf(playFromItem(place), versionsItem(work), keep, elsewhereItem(file).takeIf { isFilm }, lettersItem())
    val extras = if (version == null) work.filesAs("extra") else emptyList()
    return CommandSet(usual, rare + (if (isFilm) ownerItems(files + extras) else emptyList()) + detailsItem(work.shownTitle, files))
}

internal fun AppState.fileCommands(file: MediaFile, place: ListPlace?): CommandSet {
    val files = listOf(file)
    val listed = Listed(fileId = file.id)
    val favourite = favouriteItem(file.favorite, Change.Favourite(setOf(file.id), !file.favorite))
    val ofAnyFile = listOf(elsewhereItem(file), lettersItem()) + ownerItems(files) + detailsItem(file.shownLabel, files)
    if (!file.playable) return CommandSet(placeItems(place) + selectItem(file) + favourite + downloadItem(files) + ofAnyFile, emptyList())
    val isVideo = file.fileType == FileType.Video
    val usual = playItems(file, file, file.timeLeft) + placeItems(place) + listOf(
        selectItem(file),
        Item(t("Add to the queue"), PlayerEvent.Enqueue(file), "add-queue", Icon.Next).takeIf { !isVideo && playback?.isVideo == false },
        laterItem(listed, content(Query.AllLists(listed))?.lists.orEmpty().any { it.id == WATCH_LATER && it.contains }).takeIf { isVideo },
        favourite,
        watchedItem(files, file.completed).takeIf { isVideo },
        playlistItem(listed),
        file.work?.let { goToItem(it.toWork()) },
        dismissItem(file),
        downloadItem(files),
    )
    return CommandSet(usual, listOf(playFromItem(place), keepItem(KeepTarget(fileId = file.id), file.shownLabel, file.kept)) + ofAnyFile)
}

private fun playItems(file: MediaFile, first: MediaFile, left: String?): List<Item?> {
    val started = file.startAt > 0 || first.id != file.id
    val title = playTitle(file, started)
    return listOf(
        Item(title, resume(file), "play", Icon.Play, left.takeIf { started }, file = file),
        Item(t("From the start"), PlayerEvent.Play(first, 0), "restart", Icon.Previous).takeIf { started },
    )
}

private fun playTitle(file: MediaFile, started: Boolean): String {
    val part = file.work?.takeIf { it.role == "part" }?.part
    val episode = file.placeInWork
    return when {
        part != null -> if (started) t("Resume Part {number}", "number" to part) else t("Play Part {number}", "number" to part)

        // Translators: {episode} is like "S1 E2".
        episode != null -> if (started) t("Resume {episode}", "episode" to episode) else t("Play {episode}", "episode" to episode)

        started -> t("Resume")

        else -> if (file.fileType == FileType.Video) tIn("a film", "Play") else tIn("verb", "Play")
    }
}

/** The rest of a book, or null until its details have arrived. */
private fun Work.timeLeftFrom(file: MediaFile) =
    (mainFiles.dropWhile { it.id != file.id }.sumOf { it.durationMs } - file.startAt * 1_000L).takeIf { it > 0 }?.let(::formatTimeLeft)

private fun placeItems(place: ListPlace?): List<Item?> {
    val list = place?.list?.takeUnless { it.isCollection } ?: return emptyList()
    return listOf(
        Item(t("Remove from this list"), change(ListChange.Include(list.id, place.item, false)), listCommandId(list.id), Icon.Close),
        Item(t("Move in this list"), AppEvent.Open(ReorderDialog(place)), "move-list", Icon.Sort).takeIf { list.count > 1 },
    )
}

private fun playFromItem(place: ListPlace?) = place?.let { Item(t("Play the list from here"), it.play, "play-list", Icon.Playlist) }

private fun laterItem(item: Listed, isIn: Boolean): Item {
    val title = if (isIn) t("Remove from Watch later") else t("Watch later")
    return Item(title, change(ListChange.Include(WATCH_LATER, item, !isIn)), listCommandId(WATCH_LATER), Icon.Later, selected = isIn)
}

private fun playlistItem(item: Listed) = Item(t("Add to a playlist"), AppEvent.Open(PlaylistsDialog(item)), "add-playlist", Icon.Playlist)

private fun favouriteItem(isIn: Boolean, toggle: Change) =
    Item(if (isIn) t("Remove favourite") else tIn("verb", "Favourite"), change(toggle), listCommandId(FAVOURITES), Icon.Heart, selected = isIn)

/** A [series] asks first, because the marks of its episodes cannot be restored. */
private fun watchedItem(files: List<MediaFile>, watched: Boolean, series: String? = null): Item {
    val title = if (watched) t("Mark not watched") else t("Mark watched")
    val mark = change(Change.Watched(files.map { it.id }.toSet(), !watched))
    val event = series?.let { AppEvent.Open(Question(it, t("This changes all its episodes."), title, mark)) } ?: mark
    return Item(title, event, "watched", Icon.Check, selected = watched)
}

private fun watchedItem(work: Work) = watchedItem(work.mainFiles, work.watched, work.title.takeIf { work.kind == WorkKind.Series })

private fun AppState.goToItem(work: Work): Item? {
    val title = when (work.kind) {
        WorkKind.Film -> t("Go to the film")
        WorkKind.Series -> t("Go to the series")
        WorkKind.Album -> if (work.book) t("Go to the book") else t("Go to the album")
    }
    return Item(title, AppEvent.Open(WorkScreen(work)), "work", work.kind.icon).takeIf { work.id != (fullScreen.screen as? WorkScreen)?.work?.id }
}

private fun AppState.dismissItem(file: MediaFile): Item? {
    val home = content(Query.Home).takeIf { fullScreen.screen == HomeScreen }
    val title = when {
        file.startAt > 0 || home?.continueWatching.orEmpty().any { it.id == file.id } -> t("Remove from Continue watching")
        home?.nextUp.orEmpty().any { it.id == file.id } -> t("Remove from Next up")
        else -> return null
    }
    return Item(title, change(Change.Dismiss(file)), "dismiss", Icon.Close)
}

private fun AppState.downloadItem(files: List<MediaFile>): Item? {
    val missing = files.filter { one -> downloads.none { it.file.id == one.id } }
    if (isTv || missing.isEmpty()) return null
    val space = t("They need {size} on this device.", "size" to formatSize(missing.sumOf { it.fileSize }))
    val title = plural(missing.size, "Download {count} file?", "Download {count} files?")
    val question = Question(title, space, t("Download"), startDownloads(missing), risky = false)
    return Item(t("Download"), if (missing.size > 1) AppEvent.Open(question) else question.event, "download", Icon.Download)
}

private fun versionsItem(work: Work): Item? {
    val versions = work.filesAs("version").mapIndexed { index, file ->
        val title = file.work?.label ?: t("Version {number}", "number" to index + 1)
        val quality = (listOfNotNull(file.lossMark, file.media?.resolution) + file.badges).distinct() - title
        Item(title, resume(file).copy(versionIsChosen = true), "file ${file.id}", detail = quality.joinFacts())
    }
    return Item(t("Versions"), AppEvent.Open(Choice(t("Versions"), versions)), "versions", Icon.Versions).takeIf { versions.size > 1 }
}

private fun AppState.selectItem(file: MediaFile) =
    Item(t("Select"), FolderEvent.Toggle(file), "select", Icon.Chapters).takeIf { fullScreen.screen is FolderScreen && !isTv }

private fun AppState.lettersItem() =
    Item(t("Jump to a letter"), AppEvent.Open(LettersDialog), "letters", Icon.Sort).takeIf { (fullScreen.screen as? FolderScreen)?.hasLetters(this) == true }

private fun elsewhereItem(file: MediaFile) =
    Item(t("Open in another app"), AppEvent.Run(ServerEffect.OpenElsewhere(file, file.startAt * 1_000L)), "open-app", Icon.Forward)

private fun AppState.ownerItems(files: List<MediaFile>): List<Item?> {
    if (!canChange || files.isEmpty() || files.any { it.userId != account?.userId }) return emptyList()
    val ids = files.map { it.id }.toSet()
    // A new name may take a file out of its work. Only in a folder does a card stand for a file.
    val rename = files.singleOrNull()?.takeIf { it.work == null || fullScreen.screen is FolderScreen }?.let { Change.Rename(it.id, it.fileName).askName() }
    return listOf(
        rename?.let { Item(t("Rename"), it, "rename", Icon.Edit) },
        Item(t("Move to…"), AppEvent.Open(MoveDialog(ids)), "move", Icon.Folder),
        Item(t("Delete"), trash(files, ask = usesKeys || ids.size > 1), "delete", Icon.Delete),
    )
}

private fun detailsItem(title: String, files: List<MediaFile>): Item? {
    val text = when (files.size) {
        0 -> return null
        in 1..MAX_NAMED_FILES -> files.joinToString("\n") { listOfNotNull(it.fileName, it.media?.resolution, formatSize(it.fileSize)).joinFacts() }
        else -> "${fileCount(files.size)} · ${formatSize(files.sumOf { it.fileSize })}"
    }
    return Item(t("Details"), AppEvent.Open(Information(title, text)), "details", Icon.Info)
}

private const val MAX_NAMED_FILES = 4
