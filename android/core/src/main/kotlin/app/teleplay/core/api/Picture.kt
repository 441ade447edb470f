package app.teleplay.core.api

import okio.ByteString.Companion.decodeBase64

/** A picture on the server. [version] tells apart the pictures that have had the same [path]. [placeholder] is a tiny JPEG as a data URL. */
data class Picture(val path: String, val version: String = "", val placeholder: String? = null) {
    fun placeholderBytes(): ByteArray? = placeholder?.substringAfter(",")?.decodeBase64()?.toByteArray()
}

val MediaFile.thumbnail: Picture? get() = thumbnailUrl?.let { Picture(it, etag + placeholder, placeholder) }

/** The cover of a song's album, or else the file's own picture. */
val MediaFile.cover: Picture? get() = work?.coverUrl?.takeIf { it != thumbnailUrl }?.let(::Picture) ?: thumbnail

/** A frame of a video, or the cover of a song. */
val Work.thumbnail: Picture? get() = play?.thumbnail?.takeIf { it.path == thumbnailUrl } ?: thumbnailUrl?.let(::Picture)
