package app.teleplay.core.download

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Subtitle
import app.teleplay.core.backoffMs
import app.teleplay.core.store.jsonFile
import app.teleplay.core.stream.RANGE_BYTES
import app.teleplay.core.text.inEnglish
import app.teleplay.core.text.t
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.collectLatest
import kotlinx.coroutines.flow.combine
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.first
import java.io.File
import java.io.IOException
import java.io.RandomAccessFile

/** Downloads files for offline use, one at a time. A download continues after its last stored segment, whatever has interrupted it. */
class Downloads(
    private val directory: File,
    private val source: DownloadSource,
    private val limits: StateFlow<DownloadLimits>,
    private val freeBytes: () -> Long = { directory.usableSpace },
) {
    private val index = jsonFile<List<Download>>(File(directory, "downloads.json"))
    private val all = MutableStateFlow(index.read().orEmpty().map(::checked))
    val list: StateFlow<List<Download>> = all

    fun path(id: Int) = File(directory, "$id.media")

    /** Subtitles whose times were corrected have a second file with the original ones. */
    fun subtitlePath(film: Int, subtitle: Subtitle) =
        File(directory, "$film.${subtitle.id}." + if (subtitle.original && subtitle.timing.isNotEmpty()) "original" else "subtitle")

    /** Returns the download of a file if it is complete and not hidden. */
    fun finished(id: Int): Download? = find(id)?.takeIf { it.state == DownloadState.Done && !it.isHidden }

    /** Adds a download, or continues one that is paused or has failed. */
    fun start(file: MediaFile) {
        change { list -> if (list.any { it.file.id == file.id }) list else list + Download(file) }
        show(file.id)
        update(file.id) { if (it.state == DownloadState.Done) it else it.copy(state = DownloadState.Queued, problem = null) }
    }

    fun pause(id: Int) = update(id) { if (it.state == DownloadState.Queued) it.copy(state = DownloadState.Paused, problem = null) else it }

    fun remove(id: Int) {
        directory.listFiles().orEmpty().filter { it.name.startsWith("$id.") }.forEach { it.delete() }
        change { list -> list.filter { it.file.id != id } }
    }

    /** Hides a download, and removes it if it has been hidden for a day. The server also hides a work for a short time, until it knows its rating. */
    fun hide(id: Int, now: Long) {
        val since = find(id)?.hiddenAt ?: now
        if (now - since >= KEEP_HIDDEN_MS) remove(id) else update(id) { it.copy(hiddenAt = since) }
    }

    fun show(id: Int) = update(id) { it.copy(hiddenAt = null) }

    /** Stores where those of [files] that are downloaded continue, for use without the server. */
    fun notePositions(files: List<MediaFile>) = change { list ->
        list.map { download ->
            val newer = files.find { it.id == download.file.id } ?: download.file
            download.copy(file = download.file.copy(startAt = newer.startAt, completed = newer.completed))
        }
    }

    /** Works through the queue until it is cancelled. It needs a thread that may block. */
    suspend fun run() {
        combine(all, limits) { list, limits -> list.find { it.state == DownloadState.Queued && limits.networkAllowed }?.file?.id }
            .distinctUntilChanged()
            .collectLatest { id ->
                var failures = 0
                while (id != null) {
                    all.first { find(id)?.state == DownloadState.Queued }
                    val before = find(id)?.stored
                    val waitMs = attempt(id) ?: continue
                    if (find(id)?.stored != before) failures = 0
                    if (failures == TURN_AFTER_FAILURES) change { list -> list.sortedBy { it.file.id == id } }
                    delay(maxOf(waitMs, backoffMs(failures++)))
                }
            }
    }

    /** Returns the shortest pause before the next attempt, or null if the download has ended. */
    private suspend fun attempt(id: Int): Long? = try {
        download(id)
        null
    } catch (e: Problem) {
        val final = e.kind == Problem.Kind.Gone || e.kind == Problem.Kind.Refused
        update(id) { it.copy(state = if (final) DownloadState.Failed else it.state, problem = e.message, problemText = e.text) }
        e.retryAfterMs.takeUnless { final }
    } catch (_: IOException) {
        update(id) { it.copy(state = DownloadState.Failed, problem = NO_SPACE, problemText = null) }
        null
    } finally {
        if (find(id) == null) remove(id)
    }

    private suspend fun download(id: Int) {
        val file = source.file(id)
        update(id) { it.copy(file = file, stored = if (it.file.etag == file.etag && it.file.fileSize == file.fileSize) it.stored else 0, problem = null) }
        var stored = checked(find(id) ?: return).stored
        directory.mkdirs()
        RandomAccessFile(path(id), "rw").use { out ->
            out.setLength(stored)
            out.seek(stored)
            checkSpace(file, file.fileSize - stored)
            val reader = source.reader(file)
            while (stored < file.fileSize) {
                val end = minOf(file.fileSize, stored + RANGE_BYTES)
                reader.read(stored, end) { out.write(it) }
                out.fd.sync()
                if (path(id).length() != end) {
                    throw Problem(Problem.Kind.Changed, inEnglish { t("The downloaded part was deleted. The download starts again.") })
                }
                stored = end
                update(id) { it.copy(stored = end) }
            }
        }
        val subtitles = subtitlesOf(file).mapNotNull { downloadSubtitle(id, it) }
        update(id) { it.copy(state = DownloadState.Done, listedSubtitles = subtitles, rawSubtitles = emptyList()) }
    }

    /** A film that was deleted during its download has none. Its bytes have arrived, so it can still be watched. */
    private suspend fun subtitlesOf(film: MediaFile): List<Subtitle> = try {
        source.subtitles(film)
    } catch (e: Problem) {
        if (e.kind != Problem.Kind.Gone) throw e
        emptyList()
    }

    /** Returns the subtitle with its timing, or null if the file does not exist any more, or the server cannot read it. */
    private suspend fun downloadSubtitle(film: Int, listed: Subtitle): Subtitle? = try {
        val text = source.text(listed)
        val subtitle = listed.copy(timing = text.timing)
        subtitlePath(film, subtitle).writeBytes(text.bytes)
        if (text.timing.isNotEmpty()) subtitle.copy(original = true).let { subtitlePath(film, it).writeBytes(source.text(it).bytes) }
        subtitle
    } catch (e: Problem) {
        if (e.kind != Problem.Kind.Gone && e.kind != Problem.Kind.Refused) throw e
        null
    }

    private fun checkSpace(file: MediaFile, missing: Long) {
        val others = all.value.filter { it.file.id != file.id && !it.isHidden }.sumOf { it.stored }
        if (others + file.fileSize > limits.value.maxBytes) {
            throw Problem(Problem.Kind.Refused, inEnglish { t("The limit for downloads is reached. Remove a download, or raise the limit in Settings.") })
        }
        if (missing + SPARE_BYTES > freeBytes()) throw Problem(Problem.Kind.Refused, NO_SPACE)
    }

    /** A download starts again if its file is shorter than the list says. */
    private fun checked(download: Download): Download = when {
        path(download.file.id).length() >= download.stored -> download
        download.state == DownloadState.Done -> download.copy(stored = 0, state = DownloadState.Queued)
        else -> download.copy(stored = 0)
    }

    private fun find(id: Int) = all.value.find { it.file.id == id }

    private fun update(id: Int, update: (Download) -> Download) = change { list -> list.map { if (it.file.id == id) update(it) else it } }

    @Synchronized
    private fun change(change: (List<Download>) -> List<Download>) {
        val changed = change(all.value)
        if (changed != all.value) index.write(changed)
        all.value = changed
    }

    companion object {
        val NO_SPACE = inEnglish { t("This device has too little free space. Free some, then continue the download.") }

        /** Downloads leave this much space for the system and other apps. */
        const val SPARE_BYTES = 200_000_000L
    }
}

/** A download that keeps failing goes to the end of the queue. */
private const val TURN_AFTER_FAILURES = 3
private const val KEEP_HIDDEN_MS = 86_400_000L
