package app.teleplay.core.screen

import app.teleplay.core.api.PAGE_SIZE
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
import app.teleplay.core.state.Key
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.step
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import kotlin.random.Random

sealed interface WallEvent : Event {
    data class Show(val filter: WorkFilter) : WallEvent

    data class JumpTo(val index: Int) : WallEvent

    data object Surprise : WallEvent

    data class WorkFound(val work: Work) : WallEvent
}

/** The films, the series, the albums, or the works of a person. Only the first page and those around the focus and around [scrolledTo] are loaded. */
data class WallScreen(val filter: WorkFilter, val scrolledTo: Int = 0) : Screen {
    private val first = Query.Wall(filter, 0)
    private val genres = filter.kind?.let(Query::Genres)

    /** After a jump these places lie within the length of a page, so they are on one page or on two. */
    override fun queries(focus: Focus): List<Query> {
        val focused = focus.memory[FolderScreen.FILES] ?: 0
        val places = listOf(0, focused - 30, focused + 40, scrolledTo - 10, scrolledTo + 65)
        return places.map { it.coerceAtLeast(0) / PAGE_SIZE }.distinct().sorted().map { Query.Wall(filter, it) } + listOfNotNull(genres)
    }

    override fun furtherQueries(state: AppState) = listOfNotNull(Query.LookupOffer.takeIf { lacksPosters(state) })

    override fun reduce(event: Event, state: AppState): Step? = when (event) {
        is WallEvent.Show -> state.withScreen(WallScreen(event.filter)).withFocus(state.top.focus.run { copy(memory = memory - FolderScreen.FILES) }).step()

        is WallEvent.JumpTo -> state.page.row(FolderScreen.FILES)?.let {
            state.withScreen(copy(scrolledTo = event.index)).withFocus(state.top.focus.at(state.page, it, event.index).copy(jumped = true)).step()
        }

        WallEvent.Surprise -> state.step(ServerEffect.FindWork(filter, Random(state.now).nextInt(total(state).coerceAtLeast(1))))

        is WallEvent.WorkFound -> state.push(WorkScreen(event.work)).step()

        is AppEvent.Scrolled -> state.withScreen(copy(scrolledTo = event.index)).step()

        AppEvent.Pressed(Key.Right) -> if (isBesideBar(state)) state.push(jumpDialog(state, state.top.focus.index)).step() else null

        else -> null
    }

    private fun isBesideBar(state: AppState): Boolean {
        val focus = state.top.focus
        val row = state.page.row(focus.row)?.takeIf { it.sections.isNotEmpty() } ?: return false
        return focus.index % row.columns == row.columns - 1 || focus.index == row.items.lastIndex
    }

    override fun page(state: AppState): Page {
        val cards = PagedCards(total(state)) { state.content(Query.Wall(filter, it))?.works.orEmpty().map(::card) }
        val filtered = filter.genre != null || filter.unwatched
        val empty = message(t("Nothing was found"), t("Choose another genre, or switch off Not watched.").takeIf { filtered })
        val bar = sections(state).map { it.copy(label = filter.order.shortName(it.label)) }
        val grid = state.grid(FolderScreen.FILES, cards, shape = filter.kind?.shape ?: CardShape.Poster).copy(sections = bar)
        val rows = state.rowsOrMessage(listOf(first, Query.Wall(filter, scrolledTo / PAGE_SIZE)), empty, listOf(grid))
        val tabs = state.tabs(filter.kind?.icon?.takeIf { state.isTv } ?: Icon.Home)
        val describesFocus = state.isTv && filter.person == null
        val count = count(state)
        val tools = PageRow("tools", RowStyle.Tools, tools(state), count.takeIf { describesFocus })
        return Page(filter.person ?: filter.kind?.title, listOf(tabs, tools) + rows, count, describesFocus = describesFocus)
    }

    /** A card shows the value by which the wall is sorted. */
    private fun card(work: Work) = when (filter.order) {
        WorkOrder.Rating -> workCard(work).copy(detail = work.header().rating?.let { t("Rated {rating}", "rating" to it) })
        WorkOrder.Length -> workCard(work).copy(detail = lengthOf(work.duration))
        else -> workCard(work)
    }

    private fun total(state: AppState) = state.content(first)?.total ?: 0

    private fun count(state: AppState) = total(state).takeIf { it > 0 }?.let {
        when (filter.kind) {
            WorkKind.Film -> plural(it, "{count} film", "{count} films")
            WorkKind.Series -> plural(it, "{count} series", "{count} series")
            WorkKind.Album -> plural(it, "{count} album", "{count} albums")
            null -> entryCount(it)
        }
    }

    /** A wall has none if it is short, or if they offer no choice. */
    private fun sections(state: AppState) =
        state.content(first)?.takeIf { it.total > MANY_WORKS }?.sections?.takeIf { all -> all.size > 1 || all.any { it.parts.isNotEmpty() } }.orEmpty()

    private fun jumpDialog(state: AppState, index: Int) = sections(state).let { JumpDialog(filter.order, it, index, it.singleOrNull()) }

    private fun lacksPosters(state: AppState): Boolean {
        val works = state.content(first)?.works.orEmpty()
        val bare = works.count { it.posterUrl == null && it.kind != WorkKind.Album && it.play?.userId == state.account?.userId }
        return state.canChange && bare > works.size / 2
    }

    private fun tools(state: AppState): List<Item> {
        val orders = WorkOrder.entries.filter { it != WorkOrder.Rating || filter.kind != WorkKind.Album }
            .map { Item(it.title, WallEvent.Show(filter.copy(order = it)), it.name, selected = it == filter.order) }
        val genres = (listOf(null) + genres?.let(state::content)?.genres.orEmpty()).map {
            Item(it ?: t("All genres"), WallEvent.Show(filter.copy(genre = it)), "genre $it", selected = it == filter.genre)
        }
        val unwatched = WallEvent.Show(filter.copy(unwatched = !filter.unwatched))
        return listOfNotNull(
            Item(if (filter.order == WorkOrder.Title) t("A–Z") else t("Jump"), AppEvent.Open(jumpDialog(state, 0)), "jump")
                .takeIf { sections(state).isNotEmpty() },
            Item(filter.order.title, AppEvent.Open(Choice(t("Sort by"), orders)), "order", Icon.Sort),
            Item(t("Not watched"), unwatched, "not-watched", selected = filter.unwatched).takeIf { filter.kind != WorkKind.Album },
            Item(filter.genre ?: t("All genres"), AppEvent.Open(Choice(t("Genre"), genres)), "genre", selected = filter.genre != null)
                .takeIf { genres.size > 1 || filter.genre != null },
            Item(t("Surprise me"), WallEvent.Surprise, "surprise", Icon.Shuffle).takeIf { total(state) > 1 },
            Item(t("Get posters"), AppEvent.Open(posterAdvice(state)), "get-posters")
                .takeIf { state.content(Query.LookupOffer)?.offersLookups == true && lacksPosters(state) },
        )
    }

    private fun posterAdvice(state: AppState) = Information(
        t("Get posters"),
        t(
            "The server can look up posters, plots and cast on the internet. Open {address} in a browser to switch that on.",
            "address" to "${state.account?.server?.origin}/settings",
        ),
    )
}

private const val MANY_WORKS = 24
