package app.teleplay.core.screen

import app.teleplay.core.api.FileType
import app.teleplay.core.api.Folder
import app.teleplay.core.api.ListEntry
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.ROOT
import app.teleplay.core.api.Series
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.cover
import app.teleplay.core.api.shownArtist
import app.teleplay.core.api.shownLabel
import app.teleplay.core.api.shownPerson
import app.teleplay.core.api.thumbnail
import app.teleplay.core.download.DownloadState
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.surroundName
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t

val FileType.icon: Icon
    get() = when (this) {
        FileType.Video -> Icon.Film
        FileType.Audio -> Icon.Music
        FileType.Image -> Icon.Photo
        FileType.Document -> Icon.Document
    }

internal val WorkKind.icon: Icon
    get() = when (this) {
        WorkKind.Film -> Icon.Film
        WorkKind.Series -> Icon.Series
        WorkKind.Album -> Icon.Music
    }

internal val WorkKind.shape: CardShape get() = if (this == WorkKind.Album) CardShape.Square else CardShape.Poster

internal val MediaFile.progress: Float? get() = if (startAt > 0 && duration > startAt) (startAt / duration).toFloat() else null

internal val MediaFile.timeLeft: String? get() = progress?.let { formatTimeLeft(durationMs - startAt * 1_000L) }

/** Short words for what is better than usual. */
internal val MediaFile.badges: List<String>
    get() = media?.run { listOfNotNull(resolution.takeIf { it == "4K" }, "HDR".takeIf { hdr }, surroundName(channels)) }.orEmpty()

internal fun resume(file: MediaFile) = PlayerEvent.Play(file, file.startAt * 1_000L)

internal fun AppState.fileCard(file: MediaFile, title: String = file.shownLabel) = Item(
    title = title,
    event = LibraryEvent.OpenFile(file),
    id = "file ${file.id}",
    icon = if (file.isPlaylist) Icon.Playlist else file.fileType.icon,
    detail = when {
        file.isGone -> file.lossMark
        file.playable && file.duration > 0 -> file.timeLeft ?: formatLength(file.durationMs)
        file.isPlaylist -> t("Playlist")
        else -> null
    },
    picture = file.cover ?: file.work?.backdropUrl?.takeIf { file.playable }?.let(::Picture),
    file = file,
    progress = file.progress,
    marks = listOfNotNull(
        Icon.Heart.takeIf { file.favorite },
        Icon.Check.takeIf { file.completed && file.fileType == FileType.Video },
        Icon.Kept.takeIf { file.kept && file.atHome },
        Icon.Download.takeIf { downloads.any { it.file.id == file.id && it.state == DownloadState.Done } },
    ),
    badges = file.badges,
    menu = menuOf(file),
)

/** A card that plays without a question. It has the best picture of the file. */
internal fun AppState.playCard(file: MediaFile, title: String): Item {
    val card = fileCard(file, title)
    val artwork = file.pictureUrl ?: file.work?.takeIf { it.role == "version" }?.backdropUrl
    return card.copy(event = if (file.playable) resume(file) else card.event, picture = artwork?.let(::Picture) ?: card.picture)
}

/** A work without a poster has no picture. Its card is made of its title and its thumbnail. */
internal fun workCard(work: Work) = Item(
    title = work.shownTitle,
    event = AppEvent.Open(WorkScreen(work)),
    id = "work ${work.id}",
    icon = work.kind.icon,
    detail = work.play?.lossMark ?: work.shownArtist ?: work.year?.toString(),
    picture = work.posterUrl?.let(::Picture) ?: work.thumbnail.takeIf { work.kind == WorkKind.Album },
    file = work.play,
    work = work,
    progress = when {
        work.book && work.songs > 1 -> null
        work.kind == WorkKind.Series -> (work.watchedEpisodes.toFloat() / work.episodes).takeIf { work.watchedEpisodes > 0 && !work.watched }
        else -> work.play?.progress
    },
    marks = listOfNotNull(Icon.Heart.takeIf { work.favorite }, Icon.Check.takeIf { work.watched && (work.book || work.kind != WorkKind.Album) }),
    menu = WorkMenu(work),
)

/** The shape that fits all these entries. */
internal val List<ListEntry>.cardShape: CardShape
    get() = map { it.work?.kind?.shape ?: CardShape.Square.takeIf { _ -> it.file?.fileType == FileType.Audio } }.toSet().singleOrNull() ?: CardShape.Wide

internal fun AppState.entryCard(entry: ListEntry, shape: CardShape): Item {
    val (_, work, file) = entry
    if (file != null) {
        val card = playCard(file, file.song?.title ?: file.shownLabel)
        return card.copy(detail = listOfNotNull(file.song?.artist, card.detail).joinFacts())
    }
    if (work == null) return Item(entry.title, null, "missing ${entry.title}", icon = Icon.Close, detail = t("Not found"))
    val facts = listOfNotNull(work.play?.lossMark, work.shownArtist) + (work.header().facts - work.genres.toSet())
    val card = workCard(work).run { if (shape == CardShape.Wide) copy(detail = facts.take(2).joinFacts()) else this }
    val needsWidePicture = shape == CardShape.Wide && work.kind != WorkKind.Album
    return if (needsWidePicture) card.copy(picture = work.backdropUrl?.let(::Picture) ?: work.thumbnail ?: card.picture) else card
}

/** Two versions of a film have the same label. Their cards show the file names instead. */
internal fun AppState.fileCards(files: List<MediaFile>): List<Item> {
    val labels = files.groupingBy { it.label }.eachCount()
    return files.map { fileCard(it, if (labels[it.label] == 1) it.shownLabel else it.fileName.substringBeforeLast('.')) }
}

// Translators: who has shared a folder.
internal fun fromPerson(name: String) = t("From {person}", "person" to shownPerson(name))

internal fun folderCard(folder: Folder) = Item(
    title = folder.name,
    event = AppEvent.Open(FolderScreen(folder)),
    id = "folder ${folder.id}",
    icon = Icon.Folder,
    detail = folder.ownerName?.let(::fromPerson) ?: fileCount(folder.totalCount),
    picture = folder.previewFiles.firstNotNullOfOrNull { it.thumbnail },
    marks = listOf(Icon.Folder),
    menu = FolderMenu(folder),
)

internal fun seriesCard(series: Series) = Item(
    title = series.name,
    event = AppEvent.Open(WorkScreen(Work(series.workId, WorkKind.Series, series.name))),
    id = "series ${series.key}",
    icon = Icon.Series,
    detail = episodeCount(series.episodes),
    picture = series.cover.work?.backdropUrl?.let(::Picture) ?: series.cover.thumbnail,
    progress = (series.watched.toFloat() / series.episodes).takeIf { series.watched > 0 },
    marks = listOf(Icon.Series),
)

internal fun AppState.grid(id: String, items: List<Item>, title: String? = null, shape: CardShape = CardShape.Wide): PageRow {
    val count = when (shape) {
        CardShape.Poster -> if (isTv) columns * 7 / 4 else columns * 3 / 2
        CardShape.Square -> columns * 7 / 5
        else -> columns
    }
    return PageRow(id, RowStyle.Grid, items, title, columns = count, shape = shape)
}

/** The pages of a long list that must be loaded while the item at [index] is shown. */
internal fun pagesAround(index: Int) = listOf(index - PAGE_SIZE / 2, index, index + PAGE_SIZE / 3).map { it.coerceAtLeast(0) / PAGE_SIZE }

/** The length of a list that the server does not count. It ends with the first page that is the last one. Until that is loaded, it grows with each page. */
internal fun AppState.knownLength(isPage: (Query) -> Boolean): Int {
    val pages = answers.filterKeys(isPage).values.mapNotNull { it.content }
    return pages.filter { !it.more }.minOfOrNull { it.total } ?: pages.maxOfOrNull { it.total } ?: 0
}

/** A list of [size] cards that makes those of a page when one of them is needed. */
internal class PagedCards(override val size: Int, private val cardsOf: (page: Int) -> List<Item>) : AbstractList<Item>() {
    private val pages = HashMap<Int, List<Item>>()

    override fun get(index: Int) =
        pages.getOrPut(index / PAGE_SIZE) { cardsOf(index / PAGE_SIZE) }.getOrNull(index % PAGE_SIZE) ?: Item("", null, "loading $index")
}

/** The kinds of which the library has a work. */
internal val AppState.workKinds: List<WorkKind> get() = WorkKind.entries.filter { kind -> content(Query.Home)?.works.orEmpty().any { it.kind == kind } }

internal fun message(title: String, text: String? = null, buttons: List<Item> = emptyList()) = PageRow("message", RowStyle.Message, buttons, title, text)

/** Returns the rows that have items. While there are none, it returns a message: that they load, why they do not, or [empty]. */
internal fun AppState.rowsOrMessage(queries: List<Query>, empty: PageRow, rows: List<PageRow>): List<PageRow> {
    val filled = rows.filter { it.items.isNotEmpty() }
    val problem = queries.firstNotNullOfOrNull { answers[it]?.problem }
    return when {
        filled.isNotEmpty() && problem != null -> listOf(PageRow("outdated", RowStyle.Tools, emptyList(), text = outdated(problem))) + filled
        filled.isNotEmpty() -> filled
        problem != null -> listOf(message(t("This cannot be shown"), problem.shownMessage, retryButtons(problem)))
        queries.any { content(it) == null } -> listOf(message(t("Loading…")))
        else -> listOf(empty)
    }
}

private fun outdated(problem: Problem) = sentences(t("This may be outdated."), problem.shownMessage)

internal fun AppState.openDownloadsItem() = Item(t("Open downloads"), AppEvent.OpenTab(DownloadsScreen), "open-downloads").takeIf { downloads.isNotEmpty() }

private fun AppState.retryButtons(problem: Problem) = listOfNotNull(
    Item(t("Try again"), LibraryEvent.Refresh, "try-again"),
    openDownloadsItem(),
    problem.requestId?.let { Information(t("Details"), t("The server's log has more about the request {id}.", "id" to it)) }
        ?.let { Item(it.title, AppEvent.Open(it), "details") },
)

/** The row that leads to the main parts of the app. [current] is the icon of the part that is open. */
internal fun AppState.tabs(current: Icon): PageRow {
    fun tab(title: String, icon: Icon, screen: Screen) = Item(title, AppEvent.OpenTab(screen), icon.name, icon, selected = icon == current)
    val walls = if (isTv) workKinds.map { tab(it.title, it.icon, WallScreen(WorkFilter(it))) } else emptyList()
    val library = walls + listOfNotNull(
        tab(t("Photos"), Icon.Photo, PhotosScreen()).takeIf { isTv && content(Query.Home)?.hasPhotos == true },
        tab(t("Lists"), Icon.Playlist, ListsScreen).takeIf { isTv },
        tab(t("Library"), Icon.Folder, FolderScreen(rootFolder)),
        tab(t("Search"), Icon.Search, SearchScreen()),
    )
    val items = listOf(tab(t("Home"), Icon.Home, HomeScreen)) + library.takeUnless { serverNeedsUpdate }.orEmpty() + listOfNotNull(
        tab(t("Downloads"), Icon.Download, DownloadsScreen).takeUnless { isTv },
        tab(t("Settings"), Icon.Settings, SettingsScreen),
        // Translators: a short word for what is playing now.
        playback?.let { Item(t("Playing"), AppEvent.Open(PlayerScreen), "playing", Icon.Play) },
        account?.let { Item(it.shownName, AppEvent.Open(AccountsDialog), id = "account", icon = Icon.Person) }.takeIf { isTv },
    )
    return PageRow("tabs", RowStyle.Tabs, items, start = items.indexOfFirst { it.selected }.coerceAtLeast(0))
}

internal val rootFolder = Folder(ROOT, name = "")
