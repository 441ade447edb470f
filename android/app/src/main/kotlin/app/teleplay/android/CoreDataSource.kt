package app.teleplay.android

import android.net.Uri
import androidx.media3.common.C
import androidx.media3.datasource.BaseDataSource
import androidx.media3.datasource.DataSpec
import app.teleplay.core.stream.ByteSource
import app.teleplay.core.stream.UNKNOWN_LENGTH

/** Lets ExoPlayer read the [ByteSource] that [sourceOf] returns for a URI. */
internal class CoreDataSource(private val sourceOf: (Uri) -> ByteSource) : BaseDataSource(true) {
    private var opened: Uri? = null
    private var source: ByteSource? = null
    private var left = 0L

    override fun open(spec: DataSpec): Long {
        transferInitializing(spec)
        val available = sourceOf(spec.uri).also { source = it }.open(spec.position)
        val lengths = listOfNotNull(available.takeIf { it != UNKNOWN_LENGTH }, spec.length.takeIf { it != C.LENGTH_UNSET.toLong() })
        left = lengths.minOrNull() ?: Long.MAX_VALUE
        opened = spec.uri
        transferStarted(spec)
        return lengths.minOrNull() ?: C.LENGTH_UNSET.toLong()
    }

    override fun read(buffer: ByteArray, offset: Int, length: Int): Int {
        if (length == 0) return 0
        val count = if (left == 0L) -1 else checkNotNull(source).read(buffer, offset, minOf(left, length.toLong()).toInt())
        if (count < 0) return C.RESULT_END_OF_INPUT
        left -= count
        bytesTransferred(count)
        return count
    }

    override fun getUri() = opened

    override fun close() {
        source?.close()
        source = null
        if (opened != null) transferEnded()
        opened = null
    }
}
