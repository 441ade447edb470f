package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Query
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.shownLabel
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.text.t

data object HomeScreen : Screen {
    const val WALLS = "walls"

    override fun queries(focus: Focus) = listOf(Query.Home)

    override fun page(state: AppState): Page {
        if (state.serverNeedsUpdate) return updateServerPage(state)
        val home = state.content(Query.Home) ?: Content()
        val (own, shared) = home.folders.partition { it.ownerName == null }
        val works = home.works.map { it.id }.toSet()
        fun strip(id: String, title: String, cards: List<Item>, shape: CardShape = CardShape.Wide) = PageRow(id, RowStyle.Strip, cards, title, shape = shape)
        fun newest(title: String, kind: WorkKind) = strip(kind.name, title, home.works.filter { it.kind == kind }.map(::workCard), kind.shape)
        val later = home.watchLater
        val laterShape = later.cardShape
        val rows = listOf(
            strip("continue", t("Continue watching"), home.continueWatching.map { card(state, it) }),
            strip("next", t("Next up"), home.nextUp.map { card(state, it) }),
            strip("later", t("Watch later"), later.map { state.entryCard(it, laterShape) }, laterShape),
            newest(t("New films"), WorkKind.Film),
            newest(t("New series"), WorkKind.Series),
            newest(t("New albums"), WorkKind.Album),
            strip("recent", t("Recently added"), state.fileCards(home.recent.filter { it.work?.id !in works })),
            strip("shared", t("Shared with you"), shared.map(::folderCard)),
            strip("own", t("Folders"), if (works.isEmpty()) own.map(::folderCard) else emptyList()),
            strip("favourites", t("Favourites"), home.entries.map { state.entryCard(it, CardShape.Wide) } + state.fileCards(home.files)),
        )
        val advice = t("Send a film to {bot} in Telegram. It appears here within seconds.", "bot" to state.account?.server?.botHandle)
        val empty = message(t("The library is empty"), if (state.canChange) advice else t("Nothing can be watched with this login yet."))
        val top = listOf(state.tabs(Icon.Home)) + if (state.isTv || state.content(Query.Home) == null) emptyList() else phoneRows(state, home)
        return Page(null, top + state.rowsOrMessage(listOf(Query.Home), empty, rows), describesFocus = state.isTv)
    }

    private fun card(state: AppState, file: MediaFile): Item {
        val card = state.playCard(file, file.work?.title?.ifEmpty { null } ?: file.shownLabel)
        val place = if (file.isInBook) file.titleInWork.takeIf { it != card.title } else file.placeInWork
        return card.copy(detail = listOfNotNull(place, card.detail).joinFacts())
    }

    /** A phone has no room for the walls among its tabs, and no focus that a header could describe. */
    private fun phoneRows(state: AppState, home: Content): List<PageRow> {
        val walls = state.workKinds.map { Item(it.title, AppEvent.Open(WallScreen(WorkFilter(it))), it.name) } + listOfNotNull(
            Item(t("Photos"), AppEvent.Open(PhotosScreen()), "photos").takeIf { home.hasPhotos },
            Item(t("Lists"), AppEvent.Open(ListsScreen), "lists"),
        )
        val banners = home.works.filter { !state.isLow && !it.watched && it.play?.unplayable != true }
            .mapNotNull { work -> work.backdropUrl?.let { workCard(work).copy(picture = Picture(it)) } }
        return listOf(PageRow(WALLS, RowStyle.Tools, walls), PageRow("banners", RowStyle.Strip, banners.take(MAX_BANNERS), shape = CardShape.Banner))
            .filter { it.items.isNotEmpty() }
    }
}

private const val MAX_BANNERS = 5
