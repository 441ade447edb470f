package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.WorkOrder
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.step

/** The page of a film, a series or an album. It shows [work], as a list has given it, until the details arrive. */
data class WorkScreen(val work: Work, val season: Int? = null) : Screen {
    private data class ShowSeason(val season: Int) : Event

    private val query = Query.Details(work.id)
    private val similar = work.genres.firstOrNull()?.takeIf { work.kind == WorkKind.Film }?.let { Query.Wall(WorkFilter(work.kind, WorkOrder.Added, it), 0) }

    override fun queries(focus: Focus) = listOfNotNull(query, Query.Keeps, similar)

    override fun reduce(event: Event, state: AppState) = if (event is ShowSeason) state.withScreen(copy(season = event.season)).step() else null

    override fun page(state: AppState): Page {
        val shown = state.details(query) ?: work
        val content = listOf(PageRow(COMMANDS, RowStyle.Buttons, state.commands(shown))) + files(state, shown) + listOf(
            PageRow("extras", RowStyle.Strip, cards(state, shown.filesAs("extra")), "Extras"),
            PageRow("similar", RowStyle.Strip, similarCards(state), "More like this", shape = CardShape.Poster),
        )
        val rows = state.rowsOrMessage(listOf(query), message("Nothing is left to play", "The files were deleted or moved."), content)
        val back = PageRow(BACK, RowStyle.Tools, listOf(Item("Back", AppEvent.Close, icon = Icon.Back)))
            .takeIf { !state.isTv || rows.all { it.items.isEmpty() } }
        return Page(shown.shownTitle, listOfNotNull(back) + rows, header = shown.header(), describesFocus = state.isTv)
    }

    private fun cards(state: AppState, files: List<MediaFile>) = files.map { state.playCard(it, it.titleInWork) }

    private fun similarCards(state: AppState) = similar?.let(state::content)?.works.orEmpty().filter { it.id != work.id }.take(MAX_SIMILAR).map(::workCard)

    private fun files(state: AppState, shown: Work): List<PageRow> = when (shown.kind) {
        WorkKind.Film -> listOf(PageRow("parts", RowStyle.Strip, cards(state, shown.filesAs("part")), "Parts"))

        WorkKind.Series -> episodes(state, shown)

        WorkKind.Album -> {
            val songs = cards(state, shown.mainFiles).mapIndexed { index, card -> card.copy(title = "${index + 1}. ${card.title}", icon = null) }
            listOf(PageRow("songs", RowStyle.Menu, songs))
        }
    }

    /** The page opens at the season and the episode that come next. Specials come last. */
    private fun episodes(state: AppState, series: Work): List<PageRow> {
        val seasons = series.mainFiles.groupBy { it.seasonInWork }
        val numbers = seasons.keys.sortedBy { if (it == 0) Int.MAX_VALUE else it }
        val open = (listOfNotNull(season, series.play?.seasonInWork) + numbers).find { it in seasons } ?: return emptyList()
        val files = seasons.getValue(open)
        val buttons = numbers.map { Item(seasonTitle(it), ShowSeason(it), selected = it == open) }
        val next = files.indexOfFirst { it.id == series.play?.id }.coerceAtLeast(0)
        return listOf(
            PageRow("seasons", RowStyle.Tools, buttons, start = numbers.indexOf(open)),
            PageRow("season $open", if (state.isTv) RowStyle.Strip else RowStyle.Episodes, cards(state, files), start = next),
        )
    }

    companion object {
        const val COMMANDS = "commands"
        const val BACK = "back"
        private const val MAX_SIMILAR = 12
    }
}

/** The commands of a work's page, for its card. */
data class WorkMenu(val work: Work) : Dialog {
    override fun queries(focus: Focus) = listOf(Query.Details(work.id), Query.Keeps)

    override fun page(state: AppState): Page {
        val commands = state.commands(state.details(Query.Details(work.id)) ?: work).map { it.copy(selected = false) }
        return menuPage(work.shownTitle, commands.ifEmpty { listOf(Item("Close", AppEvent.Close)) })
    }
}

/** The first command plays. Those that need all files of the work appear with its details. */
private fun AppState.commands(work: Work): List<Item> {
    val file = work.play ?: return emptyList()
    val isFilm = work.kind == WorkKind.Film
    val first = work.mainFiles.firstOrNull()?.takeIf { work.book } ?: file
    val started = file.startAt > 0 || first.id != file.id
    val left = if (work.book) work.timeLeftFrom(file).takeIf { started } else file.timeLeft
    val play = listOfNotNull(if (started) "Resume" else "Play", file.placeInWork).joinToString(" ")
    val versions = work.filesAs("version").map {
        Item(
            it.work?.label ?: it.fileName,
            resume(it),
            "file ${it.id}",
            detail = listOfNotNull(it.media?.resolution, formatSize(it.fileSize)).joinToString(" · "),
        )
    }
    val ids = work.mainFiles.map { it.id }.toSet()
    val favourites = work.mainFiles.filter { it.favorite }.map { it.id }.toSet()
    val keep = work.seriesKey?.let { keepItem(KeepTarget(seriesKey = it), work.title) }
        ?: keepItem(KeepTarget(fileId = file.id), work.title, file.kept).takeIf { isFilm && file.work?.role != "part" }
    val wanted = if (file.work?.role == "version") listOf(file) else work.mainFiles.filter { work.kind == WorkKind.Album || !it.completed }
    val missing = wanted.filter { one -> downloads.none { it.file.id == one.id } }
    val download =
        Question("Download ${countOf(missing.size, "file")}?", formatSize(missing.sumOf { it.fileSize }), "Download", startDownloads(missing), risky = false)
    return listOfNotNull(
        Item(play, resume(file), "play", Icon.Play, left, file = file),
        Item("From the start", PlayerEvent.Play(first, 0), icon = Icon.Previous).takeIf { started },
        Item("Versions", AppEvent.Open(Choice("Versions", versions)), icon = Icon.Versions).takeIf { versions.size > 1 },
        watchedItem(work, ids).takeIf { ids.isNotEmpty() && work.kind != WorkKind.Album },
        Item(
            if (favourites.isEmpty()) "Favourite" else "Remove favourite",
            change(Change.Favourite(favourites.ifEmpty { setOf(file.id) }, favourites.isEmpty())),
            "favourite",
            Icon.Star,
            selected = favourites.isNotEmpty(),
        ).takeIf { ids.isNotEmpty() && isFilm },
        keep,
        Item("Download", if (missing.size > 1) AppEvent.Open(download) else download.event, icon = Icon.Download).takeIf { !isTv && missing.isNotEmpty() },
        work.plot?.takeIf { isTv && it.length > SHOWN_PLOT_LENGTH }?.let { Item("Plot", AppEvent.Open(Information(work.title, it)), icon = Icon.Chapters) },
    )
}

/** The rest of a book, or null until its details have arrived. */
private fun Work.timeLeftFrom(file: MediaFile) = lengthOf(mainFiles.dropWhile { it.id != file.id }.sumOf { it.duration } - file.startAt)?.let { "$it left" }

/** A series asks first, because the marks of its episodes cannot be restored. */
private fun watchedItem(work: Work, ids: Set<Int>): Item {
    val title = if (work.watched) "Mark not watched" else "Mark watched"
    val mark = change(Change.Watched(ids, !work.watched))
    val question = Question(work.title, "This changes all its episodes.", title, mark)
    return Item(title, if (work.kind == WorkKind.Series) AppEvent.Open(question) else mark, "watched", Icon.Check, selected = work.watched)
}

/** A television's header has room for about so many letters. */
private const val SHOWN_PLOT_LENGTH = 160
