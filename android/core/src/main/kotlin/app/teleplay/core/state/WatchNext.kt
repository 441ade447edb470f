package app.teleplay.core.state

import app.teleplay.core.api.Content
import app.teleplay.core.api.FileType
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.shownLabel
import app.teleplay.core.store.Account

/** An entry in the row "Watch Next" of the television's home screen. [link] identifies it. */
data class WatchNextEntry(val link: String, val file: MediaFile, val isNext: Boolean) {
    val positionMs: Long get() = file.startAt * 1_000L
}

/** An entry as the system has stored it. It is not [browsable] if the user has removed it from the row. */
data class StoredEntry(val rowId: Long, val link: String, val positionMs: Long, val title: String, val browsable: Boolean)

data class WatchNextChanges(val delete: List<Long>, val insert: List<WatchNextEntry>)

private const val MAX_ENTRIES = 10

fun watchNextEntries(account: Account, home: Content): List<WatchNextEntry> {
    fun entries(files: List<MediaFile>, isNext: Boolean) =
        files.filter { it.fileType == FileType.Video && !(it.isGone && it.unplayable) }.map { WatchNextEntry(playLink(account, it.id), it, isNext) }
    return (entries(home.continueWatching, false) + entries(home.nextUp, true)).distinctBy { it.link }.take(MAX_ENTRIES)
}

/** An entry that the user has removed returns only after its file was played again. */
fun watchNextChanges(wanted: List<WatchNextEntry>, stored: List<StoredEntry>): WatchNextChanges {
    val kept = stored.distinctBy { it.link }.filter { row ->
        wanted.any { it.link == row.link && it.positionMs == row.positionMs && (it.file.shownLabel == row.title || !row.browsable) }
    }
    return WatchNextChanges((stored - kept.toSet()).map { it.rowId }, wanted.filter { entry -> kept.none { it.link == entry.link } })
}
