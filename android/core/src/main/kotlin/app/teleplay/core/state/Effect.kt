package app.teleplay.core.state

import app.teleplay.core.api.Change
import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Report
import app.teleplay.core.api.Wish
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.store.Account
import app.teleplay.core.store.StoredLogin

/** Something that a reducer wants done. The result, if there is one, comes back as an [Event]. */
interface Effect

sealed interface AccountEffect : Effect {
    data class Store(val login: StoredLogin) : AccountEffect

    /** Sets [Account.locked] for all stored accounts. */
    data class SetLocked(val locked: Boolean) : AccountEffect

    /** Later effects use this account, or none. */
    data class Connect(val account: Account?) : AccountEffect

    /** Deletes the tokens, and the [unsent] positions if asked. With [everything] it also ends the session, and deletes all files of the account. */
    data class Forget(val account: Account, val everything: Boolean, val unsent: Boolean = everything) : AccountEffect
}

/** Work for the current account. */
sealed interface ServerEffect : Effect {
    data class UseAddress(val origin: String) : ServerEffect

    /** Switches the login to a profile, or with null to the person. A switch to the current profile only checks the [pin]. */
    data class SwitchProfile(val profileId: Int?, val pin: String? = null) : ServerEffect {
        override fun toString() = "SwitchProfile($profileId)"
    }

    /** An empty [tag] lets the profile follow each device's language. */
    data class ChooseLanguage(val tag: String) : ServerEffect

    data object UpdateApp : ServerEffect

    /** Asks whether the server still needs an update, and tells the user if it does. */
    data object CheckServer : ServerEffect

    data class Apply(val change: Change) : ServerEffect

    data class Warm(val file: MediaFile) : ServerEffect

    data class SaveProgress(val report: Report) : ServerEffect

    /** Says that a watched film begins to play. The server then counts the seconds that really play, so that a short look with a seek changes nothing. */
    data class BeginLook(val fileId: Int) : ServerEffect

    /** Finds the subtitles of a file. With [reload] it also reads the file's details again, and with a [wish] it asks for a plan. */
    data class Prepare(val file: MediaFile, val reload: Boolean, val wish: Wish?, val passthrough: Boolean) : ServerEffect

    /** Changes the profile's settings that are not null. */
    data class ChangeSettings(val autoplay: Boolean? = null, val skipIntros: Boolean? = null) : ServerEffect

    /** Only the details of a series have the titles from NFO files and look-ups. */
    data class FindEpisodeTitle(val fileId: Int, val workId: Int) : ServerEffect

    /** Finds the chapters and the skips of a file. */
    data class FindChapters(val file: MediaFile) : ServerEffect

    /** The numbers are those of [source], which is [file] or a smaller version of it. */
    data class ChooseTracks(val file: MediaFile, val tracks: ChosenTracks, val source: MediaFile = file) : ServerEffect

    data class FindNext(val file: MediaFile) : ServerEffect

    data class FindVersions(val fileId: Int) : ServerEffect

    /** Asks whether another player has saved a position after [sinceMs]. */
    data class FindPlace(val file: MediaFile, val sinceMs: Long) : ServerEffect

    data class FindAlbum(val file: MediaFile) : ServerEffect

    data class FindLetter(val folder: Int, val letter: Char) : ServerEffect

    data class FindWork(val filter: WorkFilter, val index: Int) : ServerEffect

    data class PlayList(val list: Int, val from: Int = 0, val shuffle: Boolean = false) : ServerEffect

    data class Play(val fileId: Int) : ServerEffect

    data class OpenElsewhere(val file: MediaFile, val positionMs: Long) : ServerEffect

    /** Unless the user was [warned], a film whose sound the device cannot decode leads to a question first. */
    data class StartDownloads(val files: List<MediaFile>, val warned: Boolean = false) : ServerEffect

    data class PauseDownload(val id: Int) : ServerEffect

    data class RemoveDownload(val id: Int) : ServerEffect
}

/** Work for the operating system. */
sealed interface DeviceEffect : Effect {
    data object Exit : DeviceEffect

    /** Asks for a line of text with the system's keyboard. */
    data class AskText(val title: String, val text: String, val isAddress: Boolean = false, val then: (String) -> Event) : DeviceEffect

    data class Listen(val then: (String) -> Event) : DeviceEffect

    data class OpenLink(val link: String) : DeviceEffect

    /** [location] is a URL, or the path of a downloaded file. */
    data class OpenElsewhere(val file: MediaFile, val location: String, val positionMs: Long) : DeviceEffect

    /** Passes the files that were shared with this app on to Telegram. */
    data object SendToTelegram : DeviceEffect

    /** [by] is a part of the whole range, from -1 to 1. */
    data class ChangeVolume(val by: Float) : DeviceEffect

    data class ChangeBrightness(val by: Float) : DeviceEffect
}
