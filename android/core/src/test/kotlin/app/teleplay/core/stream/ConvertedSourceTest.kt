package app.teleplay.core.stream

import app.teleplay.core.api.Problem
import app.teleplay.core.player.Failure
import app.teleplay.core.player.toFailure
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.convertedFilm
import app.teleplay.core.testing.errorResponse
import app.teleplay.core.testing.parameter
import app.teleplay.core.testing.sendStream
import app.teleplay.core.testing.test
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import java.util.concurrent.CopyOnWriteArrayList

class ConvertedSourceTest {
    private val first = FakeNode(ByteArray(0))
    private val second = FakeNode(ByteArray(0))
    private val film = convertedFilm(first, second)

    @AfterEach
    fun close() = listOf(first, second).forEach { it.close() }

    private fun ByteSource.text(into: StringBuilder = StringBuilder()): String {
        val buffer = ByteArray(3)
        while (true) into.append(buffer.decodeToString(0, read(buffer, 0, 3).takeIf { it >= 0 } ?: return into.toString()))
    }

    @Test
    fun `the first stream begins at the start position, and each seek opens its own`() = test {
        first.respond = { it.sendStream(it.parameter("start").toDouble().toInt() / 4 * 4, "from ${it.parameter("start")}".encodeToByteArray()) }
        val source = ConvertedSource(film, "copy-stereo0", 61_500, 600_000, this)
        val streams = listOf(0, source.offsetOf(0), source.offsetOf(9_007)).map {
            assertEquals(UNKNOWN_LENGTH, source.open(it))
            source.text() to source.streamStartUs
        }
        assertEquals(listOf("from 61.500" to 60_000_000L, "from 0.000" to 0L, "from 9.007" to 8_000_000L), streams)
    }

    @Test
    fun `a broken stream delivers what has arrived, and the next one comes from another node`() = test {
        first.respond = { it.sendStream(0, "first".encodeToByteArray(), breaks = true) }
        second.respond = { it.sendStream(0, "second".encodeToByteArray()) }
        val source = ConvertedSource(film, "copy-stereo0", 0, 600_000, this).apply { open(0) }
        val arrived = StringBuilder()
        assertEquals(Failure.Interrupted, assertThrows<Problem> { source.text(arrived) }.toFailure())
        assertEquals("first" to "second", arrived.toString() to source.apply { open(0) }.text())
    }

    @Test
    fun `a dead node and an expired ticket are not noticed, and the stop call names the stream's viewer`() = test {
        val viewers = CopyOnWriteArrayList<Pair<String, String>>()
        first.close()
        second.respond = {
            viewers += it.requestURI.path.substringAfterLast('/') to it.parameter("viewer")
            when {
                it.requestMethod == "POST" -> 200 to ""
                it.parameter("ticket") == "old" -> errorResponse(401, "bad_ticket")
                else -> it.sendStream(0, "film".encodeToByteArray())
            }
        }
        assertEquals("film", ConvertedSource(film, "copy-stereo0", 0, 600_000, this).apply { open(0) }.text())
        film.stop()
        assertEquals(listOf("stream.mp4", "stream.mp4", "stop").map { it to viewers[0].second }, viewers)
    }

    @Test
    fun `a stream that ends long before the film counts as broken, unless it has brought nothing new`() = test {
        first.respond = { it.sendStream(300, ByteArray(1)) }
        val source = ConvertedSource(film, "copy-stereo0", 300_000, 600_000, this).apply { open(0) }
        assertEquals(listOf(true, false, true), listOf(300_500L, 400_000, 599_000).map { runCatching { source.checkEnd(it) }.isSuccess })
    }

    @Test
    fun `the server's reason for not converting reaches the player`() = test {
        val source = ConvertedSource(film, "copy-stereo0", 0, 600_000, this)
        fun failure(status: Int, code: String): Failure {
            listOf(first, second).forEach { it.respond = { errorResponse(status, code) } }
            return assertThrows<Problem> { source.open(0) }.toFailure()
        }
        assertEquals(Failure.Upstream("It is converter_busy.", converterBusy = true), failure(503, "converter_busy"))
        assertEquals(Failure.NoConverter("It is no_converter."), failure(503, "no_converter"))
        assertEquals(Failure.NotConverted("It is not_found."), failure(404, "not_found"))
    }
}
