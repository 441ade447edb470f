package app.teleplay.core.run

import app.teleplay.core.Clock
import app.teleplay.core.api.Http
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.api.findServer
import app.teleplay.core.api.orNull
import app.teleplay.core.player.Decoders
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.store.Account
import app.teleplay.core.store.Accounts
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asFlow
import kotlinx.coroutines.flow.merge
import kotlinx.coroutines.launch
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import java.io.File

/** What all connections of an [App] share. Only the main thread may call [dispatch]. */
internal class Services(
    val device: Device,
    val decoders: () -> Decoders,
    val threads: Threads,
    val clock: Clock,
    val http: Http,
    val accounts: Accounts,
    val state: StateFlow<AppState>,
    val dispatch: (Event) -> Unit,
) {
    val thumbnailsDirectory = File(device.cacheDirectory, THUMBNAILS_DIRECTORY)

    /** Is held while "Watch Next" changes, so that a profile which was left adds nothing after the next one has cleared the row. */
    val watchNextLock = Mutex()

    /** The directory of the person. It contains those of the profiles. */
    fun directoryOf(account: Account) = File(device.filesDirectory, account.key)

    fun profilesDirectoryOf(account: Account) = File(directoryOf(account), "profiles")

    fun directoryOfCurrentProfile(account: Account) = account.profile?.let { File(profilesDirectoryOf(account), "${it.id}") } ?: directoryOf(account)

    suspend fun removeFromWatchNext(removes: (link: String) -> Boolean) = watchNextLock.withLock {
        device.watchNext?.let { row -> row.read().filter { removes(it.link) }.forEach { row.delete(it.rowId) } }
    }

    /** Calls [onFound] for each node that responds on the home network or at one of the [candidates], until it is cancelled. It sends no token. */
    suspend fun discover(candidates: List<String> = emptyList(), onFound: (ServerAddress) -> Unit) = coroutineScope {
        merge(candidates.asFlow(), device.discover()).collect { origin -> launch { orNull { findServer(http, origin) }?.let(onFound) } }
    }
}
