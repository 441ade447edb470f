package app.teleplay.core.player

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Subtitle
import app.teleplay.core.state.Effect
import app.teleplay.core.stream.ByteSource
import app.teleplay.core.stream.ConvertedSource

/** Decodes and shows a file. It reports with the events of [PlayerEvent.Result]. */
interface PlayerEngine {
    /** Returns what the device can play now. It may block. */
    fun decoders(): Decoders

    fun load(command: Load, media: Media)

    /** Sets the song that follows the loaded one without a gap, or with null none. An engine that cannot do this reports the end as usual. */
    fun loadNext(song: Pair<MediaFile, Media>?) = Unit

    /** Gives the system the picture that the lock screen shows for a loaded song. */
    fun showCover(fileId: Int, picture: ByteArray) = Unit

    fun run(command: EngineCommand)
}

/** The bytes of a file and of its subtitles, from the server or from a download. */
interface Media {
    fun open(): ByteSource

    /** The text is in UTF-8. */
    fun open(subtitle: Subtitle): ByteSource

    fun open(version: String, startMs: Long, durationMs: Long): ConvertedSource

    /** Returns a text track of the film from a time on as WebVTT, and the time up to which it is complete. It fails with a Problem. */
    suspend fun subtitles(track: Int, fromMs: Long): Pair<ByteArray, Long>
}

/** Replaces the engine's file. It starts with the file's default tracks. */
data class Load(
    val file: MediaFile,
    val subtitles: List<Subtitle>,
    val startMs: Long,
    val playing: Boolean,
    val speed: Float,
    val software: Boolean,
    val passthrough: Boolean,
    /** The version that the server converts, or null for the file itself. The engine's positions are film time in both cases. */
    val version: String? = null,
    val durationMs: Long = file.durationMs,
    /** With false, a film plays without Dolby Vision if it can. */
    val dolbyVision: Boolean = true,
    /** The file whose [Media] the engine gets. Its events still name [file]. */
    val source: MediaFile = file,
) : Effect

/** See [PlayerEngine.loadNext]. */
data class LoadNext(val song: MediaFile?) : Effect

sealed interface EngineCommand : Effect {
    data class SetPlaying(val playing: Boolean) : EngineCommand

    data class SeekTo(val ms: Long) : EngineCommand

    data class SetSpeed(val speed: Float) : EngineCommand

    data class SelectTrack(val id: String) : EngineCommand

    data object HideSubtitles : EngineCommand

    /** Shows a text track that the server reads from the film, or with null none. */
    data class FetchSubtitles(val track: Int?) : EngineCommand

    data class DelaySubtitles(val ms: Int) : EngineCommand

    data object Stop : EngineCommand
}
