package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Query
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.CardShape
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Page
import app.teleplay.core.state.Screen
import app.teleplay.core.state.step
import app.teleplay.core.text.t

/** The photos of all folders, by the day on which they were taken. Only the pages around the focus and [scrolledTo] are loaded. */
data class PhotosScreen(val scrolledTo: Int = 0) : Screen {
    override fun queries(focus: Focus) = (pagesAround(focus.memory[FolderScreen.FILES] ?: 0) + pagesAround(scrolledTo)).distinct().map(Query::Photos)

    override fun reduce(event: Event, state: AppState) = if (event is AppEvent.Scrolled) state.withScreen(PhotosScreen(event.index)).step() else null

    override fun page(state: AppState): Page {
        val cards = PagedCards(state.photoCount) { page ->
            state.content(Query.Photos(page))?.files.orEmpty().mapIndexed { index, photo ->
                state.fileCard(photo).copy(event = AppEvent.Open(PhotoScreen(photo, place = page * PAGE_SIZE + index)))
            }
        }
        val grid = state.grid(FolderScreen.FILES, cards, shape = CardShape.Square)
        val rows = state.rowsOrMessage(listOf(Query.Photos(scrolledTo / PAGE_SIZE)), message(t("Nothing was found")), listOf(grid))
        return Page(t("Photos"), listOf(state.tabs(if (state.isTv) Icon.Photo else Icon.Home)) + rows, fileCount(cards.size).takeIf { cards.isNotEmpty() })
    }
}

/** The newest page knows the number best. */
internal val AppState.photoCount: Int get() = answers.filterKeys { it is Query.Photos }.values.mapNotNull { it.content }.lastOrNull()?.total ?: 0

/** Returns null until the page of that place is loaded. */
internal fun AppState.photoAt(place: Int): MediaFile? = content(Query.Photos(place / PAGE_SIZE))?.files?.getOrNull(place % PAGE_SIZE)
