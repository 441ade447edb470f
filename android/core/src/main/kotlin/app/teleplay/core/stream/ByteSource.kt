package app.teleplay.core.stream

import kotlinx.coroutines.runBlocking
import java.io.Closeable
import java.io.File
import java.io.InputStream
import java.io.InterruptedIOException

/** Reads a file for a player. The methods block, and fail with an IOException. */
interface ByteSource : Closeable {
    /** Starts to read at [offset], and returns the number of bytes from there to the end, or [UNKNOWN_LENGTH]. */
    fun open(offset: Long): Long

    /** Returns the number of bytes that were read, or -1 at the end. */
    fun read(into: ByteArray, at: Int, count: Int): Int
}

const val UNKNOWN_LENGTH = -1L

/** Reads a downloaded file. It has a buffer, because a player reads Matroska a few bytes at a time. */
class FileSource(private val path: File) : ByteSource {
    private var file: InputStream? = null

    override fun open(offset: Long): Long {
        close()
        path.inputStream().also { file = it.buffered(PIECE_BYTES) }.skip(offset)
        return (path.length() - offset).coerceAtLeast(0)
    }

    override fun read(into: ByteArray, at: Int, count: Int): Int = checkNotNull(file).read(into, at, count)

    override fun close() {
        file?.close()
        file = null
    }
}

/** Reads a small file that [load] returns as a whole. */
class MemorySource(private val load: () -> ByteArray) : ByteSource {
    private var stream = ByteArray(0).inputStream()

    override fun open(offset: Long): Long {
        stream = load().inputStream().apply { skip(offset) }
        return stream.available().toLong()
    }

    override fun read(into: ByteArray, at: Int, count: Int): Int = stream.read(into, at, count)

    override fun close() = Unit
}

/** Waits for [block] on a player's thread. The player interrupts the thread when it seeks. */
internal fun <T> blocking(block: suspend () -> T): T = try {
    runBlocking { block() }
} catch (e: InterruptedException) {
    Thread.currentThread().interrupt()
    throw InterruptedIOException().apply { initCause(e) }
}
