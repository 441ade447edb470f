package app.teleplay.core.screen

import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.player.isDownloaded
import app.teleplay.core.state.AppState

/** The film that the shown page offers first, if it would come from the server. */
internal val AppState.offeredFilm: MediaFile?
    get() = when (val screen = fullScreen.screen) {
        is WorkScreen -> (details(Query.Details(screen.work.id)) ?: screen.work).play
        HomeScreen -> content(Query.Home)?.continueWatching?.firstOrNull()
        else -> null
    }?.takeIf { visible && it.fileType == FileType.Video && !isDownloaded(it.id) }
