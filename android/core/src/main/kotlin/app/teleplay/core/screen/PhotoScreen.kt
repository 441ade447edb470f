package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.shownLabel
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Key
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.Step
import app.teleplay.core.state.reduceLibrary
import app.teleplay.core.state.step
import app.teleplay.core.text.t

sealed interface PhotoEvent : Event {
    /** Shows the photo that is [by] places further. */
    data class Turn(val by: Int) : PhotoEvent

    data object ToggleSlideShow : PhotoEvent

    data class Failed(val fileId: Int, val message: String) : PhotoEvent
}

/** One photo of a folder. During a slide show the next one appears at [nextAt]. */
data class PhotoScreen(val file: MediaFile, val nextAt: Long? = null, val problem: String? = null) : Screen {
    private val album = Query.Album(file.folderId, FileType.Image)

    override fun queries(focus: Focus) = listOf(album)

    private fun photos(state: AppState) = state.content(album)?.files?.takeIf { all -> all.any { it.id == file.id } } ?: listOf(file)

    override fun reduce(event: Event, state: AppState): Step? = when (event) {
        AppEvent.Pressed(Key.Left), AppEvent.Pressed(Key.Previous) -> turn(state, -1)
        AppEvent.Pressed(Key.Right), AppEvent.Pressed(Key.Next) -> turn(state, 1)
        is PhotoEvent.Turn -> turn(state, event.by)
        PhotoEvent.ToggleSlideShow -> state.withScreen(copy(nextAt = if (nextAt == null) state.now + SLIDE_MS else null)).step()
        is PhotoEvent.Failed -> state.withScreen(copy(problem = event.message)).step().takeIf { event.fileId == file.id }
        AppEvent.Tick -> if (nextAt != null && state.now >= nextAt) turn(state, 1) else null
        is LibraryEvent.Apply -> if (event.change is Change.Trash || event.change is Change.Move) reduceLibrary(withoutPhoto(state), event) else null
        else -> null
    }

    private fun withoutPhoto(state: AppState) = if (photos(state).size > 1) turn(state, 1).state else state.pop()

    private fun turn(state: AppState, by: Int): Step {
        val photos = photos(state)
        val next = photos[(photos.indexOfFirst { it.id == file.id } + by).mod(photos.size)]
        return state.withScreen(PhotoScreen(next, nextAt?.let { state.now + SLIDE_MS }, problem.takeIf { next.id == file.id })).step()
    }

    override fun page(state: AppState): Page {
        val photos = photos(state)
        val title = if (nextAt == null) t("Slide show") else t("Stop")
        val index = photos.indexOfFirst { it.id == file.id }
        val button = Item(title, PhotoEvent.ToggleSlideShow, "slides", if (nextAt == null) Icon.Play else Icon.Pause, menu = FileMenu(photos[index]))
        return Page(photos[index].shownLabel, listOf(PageRow("buttons", RowStyle.Buttons, listOf(button))), formatPlace(index, photos.size))
    }
}

private const val SLIDE_MS = 5_000
