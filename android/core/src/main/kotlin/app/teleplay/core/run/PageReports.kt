package app.teleplay.core.run

import app.teleplay.core.api.Call
import app.teleplay.core.api.Session
import app.teleplay.core.api.decode
import app.teleplay.core.api.orNull
import app.teleplay.core.download.DownloadState
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.asksWho
import app.teleplay.core.state.isOpen
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.delay
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.put

/**
 * Tells the server whether the login locks by itself, and keeps it open while somebody uses the app, or while it plays or downloads.
 * The server locks it five minutes after the last report.
 */
internal class PageReports(private val session: Session, scope: CoroutineScope, private val state: () -> AppState, private val dispatch: (Event) -> Unit) {
    /** Reports begin again when one of these values changes. */
    private data class Page(val autoLock: Boolean, val inUse: Boolean, val isOpen: Boolean, val visible: Boolean, val online: Boolean)

    @Serializable
    private class Lock(val locked: Boolean, val pageKey: String? = null)

    /** Opens the login again if the server has missed the reports. */
    private var key: String? = null
    private var wasLocked = false

    private val reports = KeyedJobs<Page>(scope) { page ->
        while (true) {
            orNull { report(page) }
            delay(REPORT_INTERVAL_MS)
        }
    }

    fun follow(state: AppState) {
        val works = state.playback?.playing == true || state.downloads.any { it.state == DownloadState.Queued }
        if (!state.isOpen && !works) key = null
        val page = Page(state.asksWho, works || (state.isOpen && state.visible), state.isOpen, state.visible, state.online)
        reports.want(page.takeIf { it.inUse || it.visible })
    }

    private suspend fun report(page: Page) {
        val body = buildJsonObject {
            put("auto_lock", page.autoLock)
            put("open", page.inUse)
            key?.let { put("page_key", it) }
        }
        val lock = session.send(Call("PUT", "/api/auth/lock", body = body, repeatable = true)).decode<Lock>()
        key = lock.pageKey
        if (wasLocked && !lock.locked) dispatch(LibraryEvent.Refresh)
        wasLocked = lock.locked
        val account = state().takeIf { lock.locked && it.isOpen }?.account ?: return
        if (account.needsPin) return dispatch(ProfileEvent.Ask)
        // The app opens a profile that needs no PIN without the server, so the server learns of the choice here.
        session.switchProfile(account.profile?.id, pin = null)
        wasLocked = false
        dispatch(LibraryEvent.Refresh)
    }
}

private const val REPORT_INTERVAL_MS = 60_000L
