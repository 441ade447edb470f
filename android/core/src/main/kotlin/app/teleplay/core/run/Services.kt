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
import kotlinx.coroutines.launch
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

    fun directoryOf(account: Account) = File(device.filesDirectory, account.key)

    /** Calls [onFound] for each node of the home network that responds, until it is cancelled. */
    suspend fun discover(onFound: (ServerAddress) -> Unit) = coroutineScope {
        device.discover().collect { origin -> launch { orNull { findServer(http, origin) }?.let(onFound) } }
    }
}
