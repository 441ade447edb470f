package app.teleplay.core.run

import app.teleplay.core.api.FileType
import app.teleplay.core.api.Library
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.Server
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.SubtitleText
import app.teleplay.core.api.Wish
import app.teleplay.core.api.cover
import app.teleplay.core.api.orNull
import app.teleplay.core.api.subtitleToUtf8
import app.teleplay.core.api.thumbnail
import app.teleplay.core.backoffMs
import app.teleplay.core.download.DownloadLimits
import app.teleplay.core.download.DownloadSource
import app.teleplay.core.download.Downloads
import app.teleplay.core.player.Media
import app.teleplay.core.player.Phase
import app.teleplay.core.player.Planned
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.rememberedRate
import app.teleplay.core.player.resumes
import app.teleplay.core.player.toFailure
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Thumbnails
import app.teleplay.core.stream.ConvertedFilm
import app.teleplay.core.stream.ConvertedSource
import app.teleplay.core.stream.FileSource
import app.teleplay.core.stream.LineMeter
import app.teleplay.core.stream.MemorySource
import app.teleplay.core.stream.NetworkSource
import app.teleplay.core.stream.PIECE_BYTES
import app.teleplay.core.stream.RANGE_BYTES
import app.teleplay.core.stream.RangeReader
import app.teleplay.core.stream.RemoteFile
import app.teleplay.core.stream.blocking
import app.teleplay.core.stream.bytesPerSecond
import app.teleplay.core.stream.probe
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.async
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.SharingStarted
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.stateIn
import kotlinx.coroutines.isActive
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import java.io.File
import java.util.Locale

/** Gives the player a file from the downloads if it is there, and else from the server. [scope] must have threads that may block. */
internal class Files(
    directory: File,
    private val library: Library,
    private val server: Server,
    private val thumbnails: Thumbnails,
    private val services: Services,
    private val scope: CoroutineScope,
) {
    private val source = object : DownloadSource {
        override suspend fun file(id: Int) = library.file(id).also { file -> setOfNotNull(file.thumbnail, file.cover).forEach { thumbnails.get(it) } }

        override suspend fun subtitles(film: MediaFile) = library.subtitles(film).also { copyChoices(film, it) }

        override suspend fun text(subtitle: Subtitle) = library.text(subtitle)

        override fun reader(file: MediaFile) = remote(file, "download")
    }
    private val limits = services.state
        .map { DownloadLimits(it.downloadsAllowed, (it.preferences.downloadLimitGb * 1_000_000_000L).takeIf { bytes -> bytes > 0 } ?: Long.MAX_VALUE) }
        .stateIn(scope, SharingStarted.Eagerly, DownloadLimits(networkAllowed = false))
    val downloads = Downloads(directory, source, limits)

    /** The open file and the next song. A file that is loaded again after a failure keeps its ticket, because the leader may be the node that has failed. */
    private var lastPlayed = emptyList<Played>()

    private class Played(val file: MediaFile, val remote: RemoteFile, val converted: ConvertedFilm)

    /** The film for which the server may have a job. */
    private var converting: ConvertedFilm? = null

    private fun remote(file: MediaFile, purpose: String = "play") = RemoteFile(file, server, services.clock) { library.ticket(file.id, purpose) }

    /** Any thread may call this. The event is dropped if another profile has taken over. */
    private fun send(event: Event) {
        services.threads.main.launch { if (scope.isActive) services.dispatch(event) }
    }

    /** A download plays without a plan, so the device notes what the server remembers for it. */
    private suspend fun copyChoices(film: MediaFile, subtitles: List<Subtitle>) {
        val plan = if (film.fileType == FileType.Video) plan(film, Wish(), passthrough = false).plan else null
        if (plan?.knowsTracks == true) send(AccountEvent.ChoicesFound(film, plan, subtitles))
    }

    /** Returns [PlayerEvent.Prepared]. A film waits for its plan, and for its subtitles only if the server has sent a plan. */
    suspend fun prepare(request: ServerEffect.Prepare): PlayerEvent = coroutineScope {
        val (file, reload, wish) = request
        val planned = wish?.let { async(services.threads.io) { plan(file, it, request.passthrough) } }
        downloads.finished(file.id)?.let { return@coroutineScope PlayerEvent.Prepared(file, it.subtitles, planned?.await()) }
        launch { withTimeoutOrNull(START_PATIENCE_MS) { services.state.first { !it.awaitsHints } } }
        val current = if (reload) soon { library.file(file.id) } ?: file else file
        val found = soon { library.subtitles(current) }
        val answer = planned?.await()
        PlayerEvent.Prepared(current, found ?: answer?.plan?.let { orNull { library.subtitles(current) } }, answer)
    }

    /** Returns the first film whose sound this device cannot decode, or null. Episodes that look alike count as one. */
    suspend fun firstWithoutSound(files: List<MediaFile>): MediaFile? = withContext(services.threads.io) {
        val can = services.decoders().can(passthrough = false)
        val films = files.filter { it.fileType == FileType.Video }.distinctBy { if (it.isEpisode) listOf(it.work?.id, it.work?.season, it.media) else it.id }
        films.take(MAX_SOUND_CHECKS).find { film ->
            val plan = orNull { library.plan(film.id, can, Wish()) }
            val inFile = plan?.audio.orEmpty().filter { !it.external }
            (plan?.chosenAudio?.let(inFile::getOrNull) ?: inFile.firstOrNull())?.let { it.codec !in can } == true
        }
    }

    /** A download waits only briefly, because the device may be far from its server. */
    private suspend fun plan(file: MediaFile, wish: Wish, passthrough: Boolean): Planned {
        suspend fun ask() = orNull { library.plan(file.id, services.decoders().can(passthrough), wish) }
        return Planned(wish, if (downloads.finished(file.id) == null) ask() else withTimeoutOrNull(DOWNLOAD_PATIENCE_MS) { ask() })
    }

    /** Tells the server when the player has left a converted film. The request outlives the connection. */
    fun follow(playback: Playback?) {
        val film = lastPlayed.lastOrNull()?.converted?.takeIf { it.fileId == playback?.source?.id && !playback.released }
        if (film != null && playback?.phase == Phase.Preparing) return
        val wanted = film?.takeIf { playback?.ladder?.version != null }
        converting?.takeIf { it != wanted }?.let { services.threads.main.launch(services.threads.io) { it.stop() } }
        converting = wanted
    }

    /** Returns the event that says why the player waits, or that stops it if the viewer has lost the file. A download plays on. */
    suspend fun reportPlayer(fileId: Int, activity: String): PlayerEvent? = try {
        lastPlayed.lastOrNull { it.file.id == fileId }?.remote?.reportPlayer(activity)?.let { PlayerEvent.Held(fileId, floodWait = it == "flood_wait") }
    } catch (denial: Problem) {
        PlayerEvent.Failed(fileId, denial.toFailure()).takeIf { downloads.finished(fileId) == null }
    }

    /** Measures the line every 30 seconds with bytes that the node has at home, because a player with a full buffer never shows how fast it is. */
    suspend fun checkLine(fileId: Int) {
        while (true) {
            delay(LINE_CHECK_INTERVAL_MS)
            val played = lastPlayed.lastOrNull { it.file.id == fileId } ?: continue
            val playback = services.state.value.playback ?: continue
            val part = playback.cached.maxByOrNull { it.endInclusive - it.start } ?: continue
            val (start, end) = listOf(part.start, part.endInclusive).map { (it.toDouble() * played.file.fileSize).toLong() }
            // The ends of a part are rounded, so the probe takes its middle. It has at most three seconds of the original.
            val half = minOf((end - start) / 4, 3 * bytesPerSecond(playback.file) / 2, RANGE_BYTES / 2L)
            val middle = (start + end) / 2
            if (half < PIECE_BYTES) continue
            val rate = withContext(services.threads.io) { played.remote.probe(middle - half, middle + half, services.clock) }
            services.dispatch(PlayerEvent.LineChecked(fileId, rate))
        }
    }

    private suspend fun <T> soon(request: suspend () -> T): T? = withTimeoutOrNull(PATIENCE_MS) { orNull { request() } }

    fun media(file: MediaFile): Media {
        val downloaded = downloads.finished(file.id) != null
        val played = lastPlayed.find { it.file.id == file.id && it.file.etag == file.etag }
            ?: remote(file).let { Played(file, it, ConvertedFilm(file.id, server, it::ticket)) }
        val remote = played.remote
        lastPlayed = (lastPlayed - played + played).takeLast(2)
        val meter = LineMeter(services.clock) { rate -> send(PlayerEvent.LineMeasured(file.id, rate)) }
        val metered = RangeReader { from, to, sink -> meter.measure(sink) { remote.read(from, to, it) } }
        return object : Media {
            override fun open() =
                if (downloaded) FileSource(downloads.path(file.id)) else NetworkSource(metered, file.fileSize, bytesPerSecond(file), scope, services.clock)

            override fun open(version: String, startMs: Long, durationMs: Long) = ConvertedSource(played.converted, version, startMs, durationMs, scope, meter)

            override suspend fun subtitles(track: Int, fromMs: Long) = played.converted.subtitles(track, fromMs)

            override fun open(subtitle: Subtitle) = MemorySource {
                val text = if (downloaded) storedText(file, subtitle) else blocking { library.text(subtitle) }
                send(PlayerEvent.SubtitleRead(file.id, subtitle.copy(timing = text.timing)))
                if (subtitle.rawType == null) text.bytes else subtitleToUtf8(text.bytes, subtitle.language ?: Locale.getDefault().language)
            }
        }
    }

    private fun storedText(film: MediaFile, subtitle: Subtitle) =
        SubtitleText(downloads.subtitlePath(film.id, subtitle).readBytes(), if (subtitle.original) "" else subtitle.timing)

    /** Without the server, the next episode is only known if it was downloaded. */
    suspend fun next(file: MediaFile): MediaFile? = try {
        library.next(file.id)
    } catch (_: Problem) {
        nextEpisodeAmong(downloaded(), file)
    }

    /** Returns the songs of the album in their order, or else those of the folder. */
    suspend fun album(song: MediaFile): List<MediaFile> = orNull {
        song.work?.takeIf { it.title.isNotEmpty() }?.let { library.load(Query.Details(it.id)).works.single().mainFiles }
            ?: library.load(Query.Album(song.folderId, FileType.Audio)).files
    }
        ?: downloaded().filter { it.fileType == FileType.Audio && it.folderId == song.folderId }.sortedBy { it.fileName }

    /** Hides the downloads that the server does not show to a child, and shows those that are back. It repeats this until it is cancelled. */
    suspend fun checkDownloads(isChild: Boolean): Unit = withContext(services.threads.io) {
        var failures = 0
        while (true) {
            val checked = orNull { downloads.list.value.filter { isChild || it.isHidden }.forEach { checkDownload(it.file.id) } } != null
            if (checked) failures = 0
            delay(if (checked) CHECK_INTERVAL_MS else backoffMs(failures++))
        }
    }

    private suspend fun checkDownload(id: Int) {
        try {
            library.file(id)
            downloads.show(id)
        } catch (e: Problem) {
            if (e.kind == Problem.Kind.Gone) downloads.hide(id, services.clock.now()) else throw e
        }
    }

    private fun downloaded() = downloads.list.value.mapNotNull { downloads.finished(it.file.id)?.file }

    /** Decodes the download, or else the server's picture. The file itself is the last resort, for a server that makes no pictures. */
    suspend fun <T : Any> photo(file: MediaFile, decode: (ByteArray) -> T?): T? = withContext(services.threads.io) {
        downloads.path(file.id).takeIf { downloads.finished(file.id) != null && it.canRead() }?.readBytes()?.let(decode) ?: try {
            decode(library.bytes("/api/files/${file.id}/picture"))
        } catch (e: Problem) {
            if (e.code.isEmpty()) throw e // no node responds
            decode(library.bytes("/api/stream/${file.id}")) ?: if (e.kind == Problem.Kind.Gone) null else throw e
        }
    }

    /** Returns the path or the URL for another app. */
    suspend fun location(file: MediaFile): String = if (downloads.finished(file.id) != null) downloads.path(file.id).path else remote(file).url()
}

/** Whether an answer that is on its way may let the film start sooner. */
private val AppState.awaitsHints: Boolean
    get() = playback?.run {
        val mayNeedVersions = automatic != null && reportedAt == null && rememberedRate != null
        (resumes && keyframes == null) || (mayNeedVersions && versions.isEmpty())
    } == true

/** Returns the episode that follows [file], or null if [files] lacks it. Only numbers that stand for dates may have gaps. */
internal fun nextEpisodeAmong(files: List<MediaFile>, file: MediaFile): MediaFile? {
    val last = file.work?.lastEpisode ?: file.episode ?: return null
    val later = files.filter { file.series != null && it.series == file.series && it.season == file.season && (it.episode ?: 0) > last }
    return later.minByOrNull { it.episode ?: 0 }?.takeIf { it.episode == last + 1 || last >= FIRST_DATE_NUMBER }
}

/** "e010100" is the first video of 1 January. */
private const val FIRST_DATE_NUMBER = 10_100
private const val START_PATIENCE_MS = 300L
private const val LINE_CHECK_INTERVAL_MS = 30_000L
private const val PATIENCE_MS = 1_500L
private const val DOWNLOAD_PATIENCE_MS = 5_000L
private const val MAX_SOUND_CHECKS = 100
private const val CHECK_INTERVAL_MS = 600_000L
