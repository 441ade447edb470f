package app.teleplay.android

import androidx.media3.common.C
import androidx.media3.common.Format
import androidx.media3.common.MimeTypes
import androidx.media3.common.PlaybackException
import androidx.media3.common.TrackSelectionOverride
import androidx.media3.exoplayer.ExoPlaybackException
import androidx.media3.exoplayer.mediacodec.MediaCodecSelector
import app.teleplay.core.api.Problem
import app.teleplay.core.player.Chapter
import app.teleplay.core.player.Failure
import app.teleplay.core.player.Track
import app.teleplay.core.player.Tracks
import app.teleplay.core.player.soundFormat
import app.teleplay.core.player.toFailure
import app.teleplay.core.player.usualFrameRate
import app.teleplay.core.store.TrackName
import androidx.media3.common.Tracks as Media3Tracks
import androidx.media3.extractor.metadata.Chapter as Media3Chapter

private val formatNames = mapOf(
    MimeTypes.AUDIO_AAC to "AAC",
    MimeTypes.AUDIO_MPEG to "MP3",
    MimeTypes.AUDIO_AC3 to "Dolby Digital",
    MimeTypes.AUDIO_E_AC3 to "Dolby Digital Plus",
    MimeTypes.AUDIO_E_AC3_JOC to "Dolby Atmos",
    MimeTypes.AUDIO_TRUEHD to "Dolby TrueHD",
    MimeTypes.AUDIO_DTS to "DTS",
    MimeTypes.AUDIO_DTS_HD to "DTS-HD",
    MimeTypes.AUDIO_RAW to "PCM",
    MimeTypes.VIDEO_H264 to "H.264",
    MimeTypes.VIDEO_AV1 to "AV1",
    MimeTypes.VIDEO_VP9 to "VP9",
    MimeTypes.VIDEO_DOLBY_VISION to "Dolby Vision",
)

private val parsingErrors = PlaybackException.ERROR_CODE_PARSING_CONTAINER_MALFORMED..PlaybackException.ERROR_CODE_PARSING_MANIFEST_UNSUPPORTED

private fun nameOf(format: Format): String {
    val name = formatNames[format.sampleMimeType] ?: format.sampleMimeType.orEmpty().substringAfter('/').uppercase()
    return soundFormat(name, format.channelCount)
}

/** Translates ExoPlayer's tracks for core. */
internal fun describe(tracks: Media3Tracks): Tracks {
    fun ofType(type: Int) = tracks.groups.withIndex().filter { it.value.type == type }.flatMap { (number, group) ->
        List(group.length) {
            val format = group.getTrackFormat(it)
            val forced = TrackName.FORCED.takeIf { format.selectionFlags and C.SELECTION_FLAG_FORCED != 0 }
            val name = TrackName(format.language?.takeIf { code -> code != C.LANGUAGE_UNDETERMINED }, format.label ?: forced)
            val kind = if (type == C.TRACK_TYPE_TEXT) "" else nameOf(format)
            val isDefault = format.selectionFlags and C.SELECTION_FLAG_DEFAULT != 0
            Track("$number/$it", name, kind, group.isTrackSelected(it), group.isTrackSupported(it, true), isDefault = isDefault)
        }
    }
    val formats = tracks.groups.flatMap { group -> List(group.length, group::getTrackFormat) }
    val chapters = formats.mapNotNull { it.metadata }.flatMap { List(it.length(), it::get) }.filterIsInstance<Media3Chapter>().filterNot { it.isHidden }
    val pictures = ofType(C.TRACK_TYPE_VIDEO)
    return Tracks(
        audio = ofType(C.TRACK_TYPE_AUDIO),
        subtitles = ofType(C.TRACK_TYPE_TEXT),
        chapters = chapters.map { Chapter(it.startTimeMs, it.title?.value) }.distinctBy { it.startMs }.sortedBy { it.startMs },
        undecodablePicture = pictures.firstOrNull()?.format?.takeIf { pictures.none { it.supported } },
        lacksPicture = pictures.isEmpty(),
    )
}

/** Returns the frame rate that the file states, as MP4 does, or null. */
internal fun statedFrameRate(tracks: Media3Tracks): Float? =
    tracks.groups.find { it.type == C.TRACK_TYPE_VIDEO }?.let { usualFrameRate(it.getTrackFormat(0).frameRate) }

/** Returns the selection of the track that [describe] has given this id. */
internal fun overrideFor(tracks: Media3Tracks, id: String): TrackSelectionOverride? {
    val (group, track) = id.split('/').map { it.toInt() }
    return tracks.groups.getOrNull(group)?.takeIf { track < it.length }?.let { TrackSelectionOverride(it.mediaTrackGroup, track) }
}

internal fun decodersOf(type: String) = runCatching { MediaCodecSelector.DEFAULT.getDecoderInfos(type, false, false) }.getOrNull().orEmpty()

/** Translates ExoPlayer's error for core. */
fun failureOf(error: PlaybackException): Failure {
    val problem = generateSequence<Throwable>(error) { it.cause }.filterIsInstance<Problem>().firstOrNull()
    val format = (error as? ExoPlaybackException)?.rendererFormat
    return when {
        problem != null -> problem.toFailure()

        error.errorCode == PlaybackException.ERROR_CODE_DECODING_RESOURCES_RECLAIMED -> Failure.DecoderTaken

        error.errorCode in PlaybackException.ERROR_CODE_AUDIO_TRACK_INIT_FAILED..PlaybackException.ERROR_CODE_AUDIO_TRACK_WRITE_FAILED -> Failure.SoundOutput

        format != null -> {
            val decoders = decodersOf(format.sampleMimeType.orEmpty())
            Failure.Decoder(nameOf(format), hasSoftwareDecoder = decoders.any { it.softwareOnly }, isPicture = MimeTypes.isVideo(format.sampleMimeType))
        }

        error.errorCode in parsingErrors -> Failure.Unreadable

        else -> Failure.Unknown(error.errorCodeName)
    }
}
