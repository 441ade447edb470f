package app.teleplay.android

import android.content.ContentUris
import android.content.ContentValues
import android.content.Context
import android.content.Intent
import android.media.tv.TvContract.WatchNextPrograms
import android.net.Uri
import androidx.annotation.RequiresApi
import app.teleplay.core.api.shownLabel
import app.teleplay.core.logFailure
import app.teleplay.core.run.WatchNextRow
import app.teleplay.core.state.StoredEntry
import app.teleplay.core.state.WatchNextEntry
import java.io.File
import java.util.concurrent.atomic.AtomicBoolean

/** The row "Watch Next" of Android TV 8 and later. Televisions without it, such as Fire TV, refuse the calls, so only the first failure is logged. */
@RequiresApi(26)
internal class TvWatchNext(private val context: Context) : WatchNextRow {
    private val resolver = context.contentResolver
    private val hasFailed = AtomicBoolean()

    private fun <T> attempt(call: () -> T): T? = runCatching(call).onFailure {
        if (!hasFailed.getAndSet(true)) logFailure("The home screen does not take entries for Watch Next", it)
    }.getOrNull()

    override fun read(): List<StoredEntry> = attempt {
        val columns = arrayOf(
            WatchNextPrograms._ID,
            WatchNextPrograms.COLUMN_INTERNAL_PROVIDER_ID,
            WatchNextPrograms.COLUMN_LAST_PLAYBACK_POSITION_MILLIS,
            WatchNextPrograms.COLUMN_TITLE,
            WatchNextPrograms.COLUMN_BROWSABLE,
        )
        resolver.query(WatchNextPrograms.CONTENT_URI, columns, null, null, null)?.use { rows ->
            buildList {
                while (rows.moveToNext()) {
                    add(
                        StoredEntry(
                            rows.getLong(0),
                            rows.getString(1).orEmpty(),
                            rows.getLong(2),
                            rows.getString(3).orEmpty(),
                            rows.getInt(4) != 0,
                        ),
                    )
                }
            }
        }
    }.orEmpty()

    override fun delete(rowId: Long) {
        attempt { resolver.delete(ContentUris.withAppendedId(WatchNextPrograms.CONTENT_URI, rowId), null, null) }
    }

    override fun insert(entry: WatchNextEntry, poster: File?) {
        val intent = Intent(Intent.ACTION_VIEW, Uri.parse(entry.link)).setPackage(context.packageName)
        val values = ContentValues().apply {
            put(WatchNextPrograms.COLUMN_INTERNAL_PROVIDER_ID, entry.link)
            put(WatchNextPrograms.COLUMN_INTENT_URI, intent.toUri(Intent.URI_INTENT_SCHEME))
            put(WatchNextPrograms.COLUMN_TITLE, entry.file.shownLabel)
            put(WatchNextPrograms.COLUMN_TYPE, if (entry.file.series == null) WatchNextPrograms.TYPE_MOVIE else WatchNextPrograms.TYPE_TV_EPISODE)
            put(
                WatchNextPrograms.COLUMN_WATCH_NEXT_TYPE,
                if (entry.isNext) WatchNextPrograms.WATCH_NEXT_TYPE_NEXT else WatchNextPrograms.WATCH_NEXT_TYPE_CONTINUE,
            )
            put(WatchNextPrograms.COLUMN_LAST_ENGAGEMENT_TIME_UTC_MILLIS, System.currentTimeMillis())
            put(WatchNextPrograms.COLUMN_LAST_PLAYBACK_POSITION_MILLIS, entry.positionMs)
            put(WatchNextPrograms.COLUMN_DURATION_MILLIS, entry.file.durationMs)
            put(WatchNextPrograms.COLUMN_POSTER_ART_ASPECT_RATIO, WatchNextPrograms.ASPECT_RATIO_16_9)
            poster?.let { put(WatchNextPrograms.COLUMN_POSTER_ART_URI, PosterProvider.uriOf(it).toString()) }
        }
        attempt { resolver.insert(WatchNextPrograms.CONTENT_URI, values) }
    }
}
