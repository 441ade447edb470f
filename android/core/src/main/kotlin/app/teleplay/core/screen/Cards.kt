package app.teleplay.core.screen

import app.teleplay.core.api.FileType
import app.teleplay.core.api.Folder
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.ROOT
import app.teleplay.core.api.Series
import app.teleplay.core.download.DownloadState
import app.teleplay.core.player.surroundName
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen

val FileType.icon: Icon
    get() = when (this) {
        FileType.Video -> Icon.Film
        FileType.Audio -> Icon.Music
        FileType.Image -> Icon.Photo
        FileType.Document -> Icon.Document
    }

internal fun AppState.fileCard(file: MediaFile, title: String = file.label): Item {
    val started = file.startAt > 0 && file.duration > file.startAt
    return Item(
        title = title,
        event = LibraryEvent.OpenFile(file),
        id = "file ${file.id}",
        icon = file.fileType.icon,
        detail = when {
            file.missing -> "Missing"
            started -> "${formatLength(file.durationMs - file.startAt * 1_000L)} left"
            file.playable && file.duration > 0 -> formatLength(file.durationMs)
            file.fileType == FileType.Image -> null
            else -> formatSize(file.fileSize)
        },
        picture = file,
        progress = if (started) (file.startAt / file.duration).toFloat() else null,
        marks = listOfNotNull(
            Icon.Star.takeIf { file.favorite },
            Icon.Check.takeIf { file.completed && file.fileType == FileType.Video },
            Icon.Download.takeIf { downloads.any { it.file.id == file.id && it.state == DownloadState.Done } },
        ),
        badges = file.media?.run { listOfNotNull(resolution.takeIf { it == "4K" }, "HDR".takeIf { hdr }, surroundName(channels)) }.orEmpty(),
        menu = FileMenu(file),
    )
}

/** Two versions of a film have the same label. Their cards show the file names instead. */
internal fun AppState.fileCards(files: List<MediaFile>): List<Item> {
    val labels = files.groupingBy { it.label }.eachCount()
    return files.map { fileCard(it, if (labels[it.label] == 1) it.label else it.fileName) }
}

internal fun folderCard(folder: Folder) = Item(
    title = folder.name,
    event = AppEvent.Open(FolderScreen(folder)),
    id = "folder ${folder.id}",
    icon = Icon.Folder,
    detail = folder.ownerName?.let { "From $it" } ?: countOf(folder.totalCount, "file"),
    picture = folder.previewFiles.find { it.thumbnailUrl != null },
    marks = listOf(Icon.Folder),
    menu = FolderMenu(folder),
)

internal fun seriesCard(series: Series) = Item(
    title = series.name,
    event = AppEvent.Open(SeriesScreen(series.key, series.name)),
    id = "series ${series.key}",
    icon = Icon.Series,
    detail = countOf(series.episodes, "episode"),
    picture = series.cover,
    progress = (series.watched.toFloat() / series.episodes).takeIf { series.watched > 0 },
    marks = listOf(Icon.Series),
)

internal fun AppState.grid(id: String, items: List<Item>, title: String? = null) = PageRow(id, RowStyle.Grid, items, title, columns = columns)

internal fun message(title: String, text: String? = null, buttons: List<Item> = emptyList()) = PageRow("message", RowStyle.Message, buttons, title, text)

/** Returns the rows that have items. While there are none, it returns a message: that they load, why they do not, or [empty]. */
internal fun AppState.rowsOrMessage(queries: List<Query>, empty: PageRow, rows: List<PageRow>): List<PageRow> {
    val filled = rows.filter { it.items.isNotEmpty() }
    val problem = queries.firstNotNullOfOrNull { answers[it]?.problem }
    return when {
        filled.isNotEmpty() && problem != null -> listOf(PageRow("outdated", RowStyle.Tools, emptyList(), text = "This may be outdated. ${problem.message}")) +
            filled

        filled.isNotEmpty() -> filled

        problem != null -> listOf(message("This cannot be shown", problem.message, retryButtons(problem)))

        queries.any { content(it) == null } -> listOf(message("Loading…"))

        else -> listOf(empty)
    }
}

private fun AppState.retryButtons(problem: Problem) = listOfNotNull(
    Item("Try again", LibraryEvent.Refresh),
    Item("Open downloads", AppEvent.OpenTab(DownloadsScreen)).takeIf { downloads.isNotEmpty() },
    problem.requestId?.let { Item("Details", AppEvent.Open(Information("Details", "The server's log has more about the request $it."))) },
)

/** The row that leads to the main parts of the app. [current] is the icon of the part that is open. */
internal fun AppState.tabs(current: Icon): PageRow {
    fun tab(title: String, icon: Icon, screen: Screen) = Item(title, AppEvent.OpenTab(screen), icon = icon, selected = icon == current)
    val items = listOfNotNull(
        tab("Home", Icon.Home, HomeScreen),
        tab("Library", Icon.Folder, FolderScreen(rootFolder)),
        tab("Search", Icon.Search, SearchScreen()),
        tab("Downloads", Icon.Download, DownloadsScreen).takeUnless { isTv },
        tab("Settings", Icon.Settings, SettingsScreen),
        playback?.let { Item("Playing", AppEvent.Open(PlayerScreen), icon = Icon.Music) },
        account?.let { Item(it.name, AppEvent.Open(AccountsDialog), id = "account", icon = Icon.Person) }.takeIf { isTv },
    )
    return PageRow("tabs", RowStyle.Tabs, items, start = items.indexOfFirst { it.selected }.coerceAtLeast(0))
}

internal val rootFolder = Folder(ROOT, "Library")
