package app.teleplay.core.state

import app.teleplay.core.api.Change
import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.Content
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.api.Query
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.api.Subtitle
import app.teleplay.core.download.Download
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.store.Account
import app.teleplay.core.store.History
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.StoredLogin

/** Something that has happened. The events that only one screen understands are declared beside that screen. */
interface Event

sealed interface AppEvent : Event {
    data class Pressed(val key: Key) : AppEvent

    /** A finger has chosen an item, or with [menu] its menu. */
    data class Touched(val row: String, val index: Int, val item: Item, val menu: Boolean = false) : AppEvent

    /** The list has scrolled to this item of a grid. */
    data class Scrolled(val index: Int, val row: String = FolderScreen.FILES) : AppEvent

    data class Open(val screen: Screen) : AppEvent

    /** Opens one of the main parts of the app. Back leads from there to Home. */
    data class OpenTab(val screen: Screen) : AppEvent

    /** Closes the top screen. */
    data object Close : AppEvent

    data class Run(val effect: Effect) : AppEvent

    data class Notify(val text: String, val undo: Event? = null) : AppEvent

    data class Undo(val event: Event) : AppEvent

    data class SetPreferences(val preferences: Preferences) : AppEvent

    data class DownloadsChanged(val downloads: List<Download>) : AppEvent

    data class Visible(val visible: Boolean) : AppEvent

    data class Network(val online: Boolean, val wifi: Boolean) : AppEvent

    data class DeviceLanguages(val tags: List<String>) : AppEvent

    data class Resized(val columns: Int, val isLow: Boolean = false) : AppEvent

    /** Time has passed. */
    data object Tick : AppEvent
}

sealed interface LibraryEvent : Event {
    data class Answered(val query: Query, val answer: Answer) : LibraryEvent

    /** The library has changed, or may be available again. */
    data object Refresh : LibraryEvent

    data class Apply(val change: Change) : LibraryEvent

    /** Plays or shows a file, as fits its type. */
    data class OpenFile(val file: MediaFile) : LibraryEvent
}

sealed interface AccountEvent : Event {
    data class LoggedIn(val login: StoredLogin) : AccountEvent

    data class Switch(val account: Account) : AccountEvent

    /** The server has said something new about the current account. */
    data class Updated(val account: Account) : AccountEvent

    /** The server offers a newer app with this [version], or with null none. */
    data class AppOffered(val version: String?) : AccountEvent

    data class ServerChecked(val needsUpdate: Boolean) : AccountEvent

    /** What was stored for the current profile has been read. */
    data class Restored(val history: History, val home: Content?) : AccountEvent

    data class SettingsFound(val settings: PlaybackSettings) : AccountEvent

    /** The server has stored the tracks that were chosen for the series of this [episode]. */
    data class TracksStored(val file: MediaFile, val tracks: ChosenTracks) : AccountEvent

    /** The plan of a film that was downloaded, which tells what the server remembers for it. */
    data class ChoicesFound(val file: MediaFile, val plan: Plan, val subtitles: List<Subtitle>) : AccountEvent

    data class SetAutoplay(val on: Boolean) : AccountEvent

    /** The server does not respond, and a machine on this network says that it is the server. Anybody could say so. */
    data class Moved(val server: ServerAddress) : AccountEvent

    data object LogOut : AccountEvent

    /** The server has ended the session. */
    data object SessionEnded : AccountEvent

    /** The person was removed from the library. [reason] is from the server. */
    data class AccessEnded(val reason: String) : AccountEvent

    /** The app was opened with a link that begins with `teleplay://`. */
    data class OpenLink(val link: String) : AccountEvent

    /** Another app has shared files with this one. [sizes] has null where a size is unknown. */
    data class Shared(val sizes: List<Long?>) : AccountEvent
}
