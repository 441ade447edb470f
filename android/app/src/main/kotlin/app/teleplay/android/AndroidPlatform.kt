package app.teleplay.android

import android.graphics.Bitmap
import android.graphics.BitmapFactory
import android.graphics.Matrix
import android.util.LruCache
import androidx.compose.ui.graphics.ImageBitmap
import androidx.compose.ui.graphics.asImageBitmap
import androidx.compose.ui.unit.IntSize
import androidx.exifinterface.media.ExifInterface
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.run.App
import app.teleplay.core.state.Event
import app.teleplay.core.store.Account
import app.teleplay.ui.Platform
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import kotlin.math.roundToInt
import kotlin.math.sqrt

/** Decodes the pictures for the screens. */
internal class AndroidPlatform(private val app: App) : Platform {
    /** Backdrops have a cache of their own, because each would push out ten posters. */
    private val cards = cacheOf(Runtime.getRuntime().maxMemory() / 10)
    private val backdrops = cacheOf(Runtime.getRuntime().maxMemory() / 16)

    private fun cacheOf(bytes: Long) = object : LruCache<Key, Bitmap>(bytes.toInt()) {
        override fun sizeOf(key: Key, value: Bitmap) = value.byteCount
    }

    private data class Key(val account: Account?, val picture: Picture, val size: IntSize)

    private fun keyOf(picture: Picture, size: IntSize) = Key(app.state.value.account, picture, size)

    private fun cacheFor(size: IntSize) = if (size.width > LARGEST_CARD_PIXELS) backdrops else cards

    override fun send(event: Event) = app.send(event)

    override fun preview(picture: Picture, size: IntSize): ImageBitmap? {
        val bitmap = cacheFor(size)[keyOf(picture, size)] ?: picture.placeholderBytes()?.let { decodeToCover(it, size) }
        return bitmap?.asImageBitmap()
    }

    override suspend fun picture(picture: Picture, size: IntSize): ImageBitmap? {
        val key = keyOf(picture, size)
        val bitmap = cacheFor(size)[key] ?: withContext(Dispatchers.Default) { app.picture(picture)?.let { decodeToCover(it, size) } }
        return bitmap?.also { cacheFor(size).put(key, it) }?.asImageBitmap()
    }

    override suspend fun photo(file: MediaFile) = app.photo(file) { bytes -> decode(bytes, PHOTO_PIXELS)?.let { upright(it, bytes) } }?.asImageBitmap()

    /** Halves the size until no side has more than [maxSide] pixels. */
    private fun decode(bytes: ByteArray, maxSide: Int): Bitmap? {
        val options = BitmapFactory.Options().apply { inJustDecodeBounds = true }
        BitmapFactory.decodeByteArray(bytes, 0, bytes.size, options)
        options.inSampleSize = generateSequence(1) { it * 2 }.first { maxOf(options.outWidth, options.outHeight) / it <= maxSide }
        options.inJustDecodeBounds = false
        return BitmapFactory.decodeByteArray(bytes, 0, bytes.size, options)
    }

    private fun upright(bitmap: Bitmap, bytes: ByteArray): Bitmap {
        val exif = ExifInterface(bytes.inputStream())
        val matrix = Matrix().apply {
            if (exif.isFlipped) postScale(-1f, 1f)
            postRotate(exif.rotationDegrees.toFloat())
        }
        return Bitmap.createBitmap(bitmap, 0, 0, bitmap.width, bitmap.height, matrix, true)
    }
}

/** Decodes a picture at the smallest size that covers [size], but never enlarges it. A very long picture gets at most four times that area. */
fun decodeToCover(bytes: ByteArray, size: IntSize): Bitmap? {
    val options = BitmapFactory.Options().apply { inJustDecodeBounds = true }
    BitmapFactory.decodeByteArray(bytes, 0, bytes.size, options)
    if (options.outWidth <= 0 || options.outHeight <= 0) return null
    val (across, down) = size.width.toDouble() / options.outWidth to size.height.toDouble() / options.outHeight
    val scale = minOf(1.0, maxOf(across, down), 2 * sqrt(across * down))
    options.inJustDecodeBounds = false
    options.inSampleSize = Integer.highestOneBit((1 / scale).toInt())
    options.inDensity = options.outWidth
    options.inTargetDensity = (options.outWidth * scale * options.inSampleSize).roundToInt()
    return BitmapFactory.decodeByteArray(bytes, 0, bytes.size, options)?.apply { density = Bitmap.DENSITY_NONE }
}

private const val LARGEST_CARD_PIXELS = 800
private const val PHOTO_PIXELS = 3_072
