package app.teleplay.core.download

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.SubtitleText
import app.teleplay.core.api.json
import app.teleplay.core.screen.startDownloads
import app.teleplay.core.stream.FileSource
import app.teleplay.core.stream.RANGE_BYTES
import app.teleplay.core.stream.RangeReader
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.randomBytes
import app.teleplay.core.testing.readAll
import app.teleplay.core.testing.remoteFile
import app.teleplay.core.testing.test
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.launch
import kotlinx.coroutines.test.runCurrent
import kotlinx.coroutines.test.runTest
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Assumptions
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import java.io.File
import kotlin.system.exitProcess

private class NodeSource(private val origin: String, private val current: () -> MediaFile) : DownloadSource {
    override suspend fun file(id: Int) = current()

    override suspend fun subtitles(film: MediaFile) = emptyList<Subtitle>()

    override suspend fun text(subtitle: Subtitle) = error("the film has no subtitles")

    override fun reader(file: MediaFile) = remoteFile(file, listOf(origin))
}

private suspend fun Downloads.await(condition: (Download) -> Boolean) = list.first { it.isNotEmpty() && condition(it.single()) }.single()

/** Downloads in a process of its own. If the download fails, it deletes the file `other` to make room, and continues. */
object DownloadProcess {
    @JvmStatic
    fun main(arguments: Array<String>) = test {
        val (directory, origin, description) = arguments
        val file = json.decodeFromString<MediaFile>(description)
        // Another app fills the disk after the check of the free space.
        val downloads = Downloads(File(directory), NodeSource(origin) { file }, MutableStateFlow(DownloadLimits(true))) { Long.MAX_VALUE }
        downloads.start(file)
        launch { downloads.run() }
        downloads.list.map { it.single() }.first {
            println("${it.state} ${it.stored} ${it.problem}")
            if (it.state == DownloadState.Failed && File(directory, "other").delete()) downloads.start(file)
            it.state == DownloadState.Done
        }
        println(downloads.path(file.id).readBytes().contentHashCode())
        exitProcess(0)
    }
}

class DownloadsTest {
    @TempDir
    lateinit var directory: File

    private val node = FakeNode(randomBytes(20))
    private val limits = MutableStateFlow(DownloadLimits(networkAllowed = true))
    private var freeBytes = Long.MAX_VALUE

    @AfterEach
    fun close() = node.close()

    private fun CoroutineScope.startDownloads() = Downloads(directory, NodeSource(node.origin) { node.file }, limits) { freeBytes }.also { launch { it.run() } }

    private fun startProcess(vararg prefix: String): Process {
        val java = listOf(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
        val arguments = listOf(DownloadProcess::class.java.name, directory.path, node.origin, json.encodeToString(node.file))
        return ProcessBuilder(prefix.toList() + java + arguments).redirectErrorStream(true).start()
    }

    private suspend fun Downloads.assertComplete() {
        await { it.state == DownloadState.Done }
        assertArrayEquals(node.bytes, FileSource(path(1)).readAll())
    }

    @Test
    fun `a download continues after its process was killed`() = test {
        node.freezeAt = RANGE_BYTES + 1_000_000
        val process = startProcess()
        assertTrue("Queued $RANGE_BYTES null" in process.inputReader().lineSequence())
        process.destroyForcibly().waitFor()
        node.freezeAt = Int.MAX_VALUE
        startDownloads().assertComplete()
        assertEquals(1, node.requested.count { it == 0 })
    }

    @Test
    fun `a subtitle file that the server cannot read does not fail the download`() = test {
        val source = object : DownloadSource by NodeSource(node.origin, { node.file }) {
            override suspend fun subtitles(film: MediaFile) = listOf(Subtitle(2))

            override suspend fun text(subtitle: Subtitle): SubtitleText = throw Problem(Problem.Kind.Refused, "It has zero bytes.")
        }
        val downloads = Downloads(directory, source, limits) { freeBytes }
        launch { downloads.run() }
        downloads.apply { start(node.file) }.assertComplete()
    }

    @Test
    fun `a hidden download comes back, and is deleted only if it stays hidden for a day`() = test {
        val day = 86_400_000L
        startDownloads().apply { start(node.file) }.assertComplete()
        fun restarted() = Downloads(directory, NodeSource(node.origin) { node.file }, limits)
        restarted().hide(1, now = 0)
        assertEquals(null, restarted().finished(1))
        restarted().show(1)
        assertEquals(DownloadState.Done, restarted().finished(1)?.state)
        restarted().hide(1, now = day)
        restarted().hide(1, now = 2 * day - 1)
        assertTrue(restarted().path(1).exists())
        restarted().hide(1, now = 2 * day)
        assertEquals(emptyList<Download>() to false, restarted().run { list.value to path(1).exists() })
    }

    @Test
    fun `a film that was deleted during its download can be watched`() = test {
        val source = object : DownloadSource by NodeSource(node.origin, { node.file }) {
            override suspend fun subtitles(film: MediaFile) = throw Problem(Problem.Kind.Gone, "There is no such file.")
        }
        Downloads(directory, source, limits) { freeBytes }.also { launch { it.run() } }.apply { start(node.file) }.assertComplete()
    }

    @Test
    fun `a full disk stops a download, which continues when there is room`() = test {
        val mount = "mount -t tmpfs -o size=22m none $directory && head -c 10M /dev/zero > $directory/other && exec \"$@\""
        requireRight("DownloadsTest.fullDisk", ProcessBuilder("unshare", "-rm", "true").start().waitFor() == 0)
        val lines = startProcess("unshare", "-rm", "sh", "-c", mount, "sh").inputReader().readLines()
        assertTrue("Failed $RANGE_BYTES ${Downloads.NO_SPACE}" in lines, "$lines")
        assertEquals("${node.bytes.contentHashCode()}" to 1, lines.last() to node.requested.count { it == 0 })
    }

    @Test
    fun `a download waits while Wi-Fi is lost, and continues after its last segment`() = test {
        node.cutAt = RANGE_BYTES + 1_000_000
        val downloads = startDownloads().apply { start(node.file) }
        assertEquals(DownloadState.Queued to RANGE_BYTES.toLong(), downloads.await { it.problem != null }.run { state to stored })
        limits.value = DownloadLimits(networkAllowed = false)
        node.cutAt = Int.MAX_VALUE
        limits.value = DownloadLimits(networkAllowed = true)
        downloads.assertComplete()
        assertEquals(1, node.requested.count { it == 0 })
    }

    @Test
    fun `a file that has changed is downloaded from its beginning`() = test {
        val downloads = startDownloads()
        node.respond = {
            if (it.requestHeaders.getFirst("Range").startsWith("bytes=$RANGE_BYTES") && node.bytes.size == 20 shl 20) node.bytes = randomBytes(12, seed = 2)
            null
        }
        downloads.start(node.file)
        downloads.assertComplete()
        assertEquals(12 shl 20, node.bytes.size)
    }

    @Test
    fun `a download that does not fit is refused before its first byte`() = test {
        val downloads = startDownloads()
        freeBytes = Downloads.SPARE_BYTES + 1_000
        downloads.start(node.file)
        assertEquals(Downloads.NO_SPACE, downloads.await { it.state == DownloadState.Failed }.problem)
        limits.value = DownloadLimits(networkAllowed = true, maxBytes = 1_000)
        downloads.start(node.file)
        assertTrue(downloads.await { it.state == DownloadState.Failed }.problem.orEmpty().startsWith("The limit"))
        assertEquals(emptyList<Int>(), node.requested)
    }

    @Test
    fun `a removed download leaves no bytes behind`() = test {
        node.freezeAt = RANGE_BYTES + 1_000_000
        val downloads = startDownloads().apply { start(node.file) }
        downloads.await { it.stored > 0 }
        downloads.remove(1)
        assertEquals(listOf("downloads.json"), directory.list()?.toList())
    }

    @OptIn(ExperimentalCoroutinesApi::class)
    @Test
    fun `a download uses the network only while that is allowed, and while it is not paused`() = runTest {
        var reading = 0
        val source = object : DownloadSource by NodeSource(node.origin, { node.file }) {
            override fun reader(file: MediaFile) = RangeReader { _, _, _ ->
                reading++
                runCatching { awaitCancellation() }.also { reading-- }.getOrThrow()
            }
        }
        limits.value = DownloadLimits(networkAllowed = false)
        val downloads = Downloads(directory, source, limits) { freeBytes }.apply { start(node.file) }
        backgroundScope.launch { downloads.run() }
        val readers = listOf(false, true, false, true).map { allowed ->
            limits.value = DownloadLimits(allowed)
            runCurrent()
            reading
        }
        assertEquals(listOf(0, 1, 0, 1), readers)
        downloads.pause(1)
        runCurrent()
        assertEquals(0, reading)
    }

    @Test
    fun `a file that keeps failing does not block the next one`() = runTest {
        val source = object : DownloadSource by NodeSource(node.origin, { node.file }) {
            override suspend fun file(id: Int) = if (id == 1) throw Problem.unreachable() else film(id).copy(fileSize = 0)
        }
        val downloads = Downloads(directory, source, limits) { freeBytes }
        listOf(film(1), film(2)).forEach(downloads::start)
        backgroundScope.launch { downloads.run() }
        delay(60_000)
        assertEquals(listOf(2 to DownloadState.Done, 1 to DownloadState.Queued), downloads.list.value.map { it.file.id to it.state })
    }
}

/** Skips a test that needs a right, and names it in the last line of `make test-all`. CI skips nothing. */
private fun requireRight(name: String, granted: Boolean) {
    if (granted) return
    check(System.getenv("CI") != "true") { "$name needs the right to create user namespaces" }
    System.getenv("TELEPLAY_SKIPPED")?.let { File(it).appendText("$name\n") }
    Assumptions.abort<Unit>("this user may not create user namespaces")
}
