package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.WorkOrder
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.step
import app.teleplay.core.text.t

/** The page of a film, a series or an album. It shows [work], as a list has given it, until the details arrive. */
data class WorkScreen(val work: Work, val season: Int? = null) : Screen {
    private data class ShowSeason(val season: Int) : Event

    private val query = Query.Details(work.id)

    override fun queries(focus: Focus) = listOf(query)

    override fun furtherQueries(state: AppState) = listOfNotNull(Query.Similar(work.id), collection(state))

    private fun collection(state: AppState) = state.details(query)?.collection?.let { Query.Entries(it.id) }

    override fun reduce(event: Event, state: AppState) = if (event is ShowSeason) state.withScreen(copy(season = event.season)).step() else null

    override fun page(state: AppState): Page {
        val shown = state.details(query) ?: work
        val collected = collection(state)?.let(state::content)?.entries.orEmpty().mapNotNull { it.work }.filter { it.id != work.id }
        val known = collected.map { it.id }.toSet() + work.id
        val similar = state.content(Query.Similar(work.id))?.works.orEmpty().filter { it.id !in known }.take(MAX_SIMILAR)
        val moreFrom = t("More from {name}", "name" to shown.collection?.name)
        val content = listOf(PageRow(COMMANDS, RowStyle.Buttons, buttons(state, shown))) + files(state, shown) + listOf(
            PageRow("people", RowStyle.People, people(shown), t("Cast and crew")),
            PageRow("links", if (state.isTv) RowStyle.Buttons else RowStyle.Tools, links(shown)),
            PageRow("extras", RowStyle.Strip, cards(state, shown.filesAs("extra")), t("Extras")),
            PageRow("collection", RowStyle.Strip, collected.map(::workCard), moreFrom, shape = CardShape.Poster),
            PageRow("similar", RowStyle.Strip, similar.map(::workCard), t("More like this"), shape = shown.kind.shape),
        )
        val empty = message(t("Nothing is left to play"), t("The files were deleted or moved."))
        val isGone = state.answers[query]?.problem?.kind == Problem.Kind.Gone
        val rows = if (isGone) listOf(empty) else state.rowsOrMessage(listOf(query), empty, content.filter { shown.play != null || shown.files.isNotEmpty() })
        val header = shown.header().copy(tagline = shown.tagline?.ifBlank { null })
        val back = PageRow(BACK, RowStyle.Tools, listOf(Item(t("Back"), AppEvent.Close, "back", Icon.Back)))
            .takeIf { !state.isTv || rows.all { it.items.isEmpty() } }
        return Page(shown.shownTitle, listOfNotNull(back) + rows, header = header, describesFocus = state.isTv)
    }

    private fun cards(state: AppState, files: List<MediaFile>) = files.map { state.playCard(it, it.titleInWork) }

    private fun buttons(state: AppState, shown: Work): List<Item> {
        if (shown.play == null) return emptyList()
        val plot = shown.plot?.takeIf { state.isTv && it.length > SHOWN_PLOT_LENGTH }
        return state.workCommands(shown).buttons + listOfNotNull(
            plot?.let { Item(t("Plot"), AppEvent.Open(Information(shown.title, it)), "plot", Icon.Chapters) },
            Item(t("More"), AppEvent.Open(WorkMenu(shown, part = MenuPart.NotOnPage)), "more", Icon.More),
        )
    }

    /** A director who also acts has one card. */
    private fun people(shown: Work) = shown.people.filter { it.name.isNotBlank() }.groupBy { it.name }.entries.take(MAX_PEOPLE).map { (name, jobs) ->
        val roles = jobs.mapNotNull { if (it.job == "director") t("Director") else it.role?.ifBlank { null } }.distinct().joinFacts()
        Item(name, AppEvent.Open(WallScreen(WorkFilter(null, WorkOrder.Year, person = name))), name, detail = roles.ifEmpty { null })
    }

    private fun links(shown: Work) = listOfNotNull(shown.collection?.let { Item(it.name, AppEvent.Open(ListScreen(it)), "collection", Icon.Playlist) }) +
        shown.genres.distinct().map { Item(it, AppEvent.Open(WallScreen(WorkFilter(shown.kind, genre = it))), "genre $it") }

    private fun files(state: AppState, shown: Work): List<PageRow> = when (shown.kind) {
        WorkKind.Film -> listOf(PageRow("parts", RowStyle.Strip, cards(state, shown.filesAs("part")), t("Parts")))

        WorkKind.Series -> episodes(state, shown)

        WorkKind.Album -> {
            val songs = cards(state, shown.mainFiles).mapIndexed { index, card -> card.copy(title = "${index + 1}. ${card.title}", icon = null) }
            listOf(PageRow("songs", RowStyle.Menu, songs))
        }
    }

    /** The page opens at the season and the episode that come next. Specials come last. */
    private fun episodes(state: AppState, series: Work): List<PageRow> {
        val seasons = series.chosenFiles().groupBy { it.seasonInWork }
        val numbers = seasons.keys.sortedBy { if (it == 0) Int.MAX_VALUE else it }
        val open = (listOfNotNull(season, series.play?.seasonInWork) + numbers).find { it in seasons } ?: return emptyList()
        val files = seasons.getValue(open)
        val buttons = numbers.map { Item(seasonTitle(it), ShowSeason(it), "$it", selected = it == open) }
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
        private const val MAX_PEOPLE = 60
    }
}

/** A television's header has room for about so many letters. */
private const val SHOWN_PLOT_LENGTH = 160
