package app.teleplay.core.run

import app.teleplay.core.api.Call
import app.teleplay.core.api.Change
import app.teleplay.core.api.Library
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Profile
import app.teleplay.core.api.Query
import app.teleplay.core.api.ROOT
import app.teleplay.core.api.decode
import app.teleplay.core.api.json
import app.teleplay.core.download.DownloadState
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.PinEvent
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.screen.ProfilesScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Accounts
import app.teleplay.core.testing.BackToEnglish
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.find
import app.teleplay.core.testing.test
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.mapNotNull
import kotlinx.coroutines.flow.produceIn
import kotlinx.coroutines.runBlocking
import kotlinx.serialization.json.jsonObject
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.junit.jupiter.api.io.TempDir
import java.io.File

/** Profiles in the whole core, against the real program. */
@ExtendWith(BackToEnglish::class)
class FamilyTest {
    @TempDir
    lateinit var directory: File

    private val demo = Demo()
    private val deadNode = FakeNode(ByteArray(1)).apply { respond = { 502 to "<html>" } }
    private var tv: RunningApp? = null

    @AfterEach
    fun close() {
        runBlocking { tv?.kill() }
        deadNode.close()
        demo.close()
    }

    /** Ends the app, and starts it with [origin] as its only node. */
    private suspend fun restart(origin: String): RunningApp {
        tv?.run {
            kill()
            val accounts = Accounts(File(filesDirectory, "logins"), secrets)
            accounts.update(accounts.logins.single().account) { it.copy(nodes = listOf(origin)) }
        }
        return RunningApp(directory, isTv = true, origin).also { tv = it }
    }

    private suspend fun RunningApp.choose(profileId: Int?, pin: String = ""): AppState {
        val before = app.state.value.nextEntryId
        send(ProfileEvent.Choose(profileId), *pin.map { PinEvent.Digit(it.digitToInt()) }.toTypedArray(), PinEvent.Send)
        return await { state -> state.takeIf { it.top.id >= before && it.top.screen.run { this == HomeScreen || (this as? PinScreen)?.problem != null } } }
    }

    private suspend fun RunningApp.download(file: MediaFile) {
        send(AppEvent.Run(ServerEffect.StartDownloads(listOf(file))))
        await { state -> state.downloads.find { it.file.id == file.id && it.state == DownloadState.Done } }
    }

    private suspend fun RunningApp.awaitDownloads() = await { state -> state.downloads.map { it.file.fileName }.takeIf { it.isNotEmpty() } }

    @Test
    fun `a child chooses its language, reads the server's errors in it, and has it at a start without the server`() = test {
        val child = json.parseToJsonElement("""{"name":"Mia","max_age":6}""").jsonObject
        val browser = demo.logIn()
        val mia = browser.send(Call("POST", "/api/profiles", body = child)).decode<Profile>()
        restart(demo.origin).logIn(demo).run {
            await { it.top.screen as? ProfilesScreen }
            assertFalse(choose(mia.id).canChange)
            send(AppEvent.Run(ServerEffect.ChooseLanguage("ru")))
            await { state -> state.language.takeIf { it.tag == "ru" } }
            send(AppEvent.Run(ServerEffect.Play(999_999)))
            assertEquals("", await { it.notice }.text.filter { it in 'a'..'z' })
            browser.send(Call("PUT", "/api/auth/pin", body = json.parseToJsonElement("""{"pin":"2468"}""").jsonObject))
            send(AppEvent.Visible(false), AppEvent.Visible(true))
            await { state -> state.account?.takeIf { it.hasPin } }
            assertEquals(listOf("en", "ru"), listOf(choose(null, "2468"), choose(mia.id)).map { it.language.tag })
        }
        assertEquals("ru", restart(deadNode.origin).app.state.value.language.tag)
    }

    @Test
    fun `a child has its own downloads, positions and Watch Next, and gets out neither with a wrong PIN nor offline`() = test {
        val browser = demo.logIn()
        val library = Library(browser)
        val (cartoon, horror) = listOf("Cartoon.mkv", "Horror.mkv").map { name ->
            demo.sendFile(name, name.encodeToByteArray(), "video", seconds = 6_000)
            library.find(name)
        }
        library.change(Change.AddFolder(ROOT, "Children"))
        val folder = library.load(Query.FolderSearch("Children")).folders.single { it.name == "Children" }.id
        library.change(Change.Move(setOf(cartoon.id), folder))
        suspend fun call(method: String, path: String, body: String) = browser.send(Call(method, path, body = json.parseToJsonElement(body).jsonObject))
        val mia = call("POST", "/api/profiles", """{"name":"Mia","folder_ids":[$folder]}""").decode<Profile>().id
        call("PUT", "/api/auth/pin", """{"pin":"2468"}""")

        restart(demo.origin).logIn(demo).run {
            await { it.top.screen as? ProfilesScreen }
            assertFalse(choose(mia).canChange)
            assertEquals(listOf("Cartoon.mkv"), await { it.content(Query.Home) }.allFiles.map { it.fileName }.distinct())
            download(cartoon)
            assertEquals("The PIN is wrong. Try again.", choose(null, "1111").page.text)
            assertTrue(choose(null, "2468").canChange)
            download(horror)
            assertEquals(listOf("Horror.mkv"), awaitDownloads())
            watch(horror, 500_000)
            rows.first { all -> all.any { it.file.id == horror.id } }
        }

        restart(deadNode.origin).run {
            send(PlayerEvent.PlayedElsewhere(cartoon, 1_000_000))
            rows.first { all -> all.any { it.file.id == horror.id } }
            send(AppEvent.Open(PinScreen(mia, ProfileEvent.Enter(null), "1111")), PinEvent.Send)
            val refused = await { state -> state.takeIf { it.account?.profile != null || (it.top.screen as? PinScreen)?.problem != null } }
            assertEquals(null, refused.account?.profile, "a PIN that the server has not checked opens nothing")
            send(AppEvent.Close)
            choose(mia)
            rows.first { all -> all.none { it.file.id == horror.id } }
            assertEquals(listOf("Cartoon.mkv"), awaitDownloads())
            assertEquals("Cartoon.mkv", watch(cartoon, 2_000_000).single().decodeToString())
            await { state -> state.downloads.find { it.file.startAt == 2_000 } }
            assertEquals(mia, choose(null, "2468").account?.profile?.id)
        }

        restart(demo.origin).run {
            choose(mia)
            assertTrue("profile=$mia" in rows.mapNotNull { all -> all.find { it.positionMs == 2_000_000L } }.first().link)
            assertEquals(0, library.file(cartoon.id).startAt, "the person's position waits, and the child's is not the person's")
            val changes = library.changes().produceIn(this@test).apply { receive() }
            choose(null, "2468")
            while (library.file(cartoon.id).startAt != 1_000) changes.receive()
            choose(mia)
            await { state -> state.answers[Query.Home]?.takeIf { it.version >= 0 }?.content?.continueWatching?.singleOrNull()?.takeIf { it.startAt == 2_000 } }

            // The parent gives the child another folder.
            assertEquals(listOf("Cartoon.mkv"), awaitDownloads())
            library.change(Change.AddFolder(ROOT, "Older"))
            val older = library.load(Query.FolderSearch("Older")).folders.single { it.name == "Older" }.id
            library.change(Change.Move(setOf(horror.id), older))
            call("PATCH", "/api/profiles/$mia", """{"folder_ids":[$older]}""")
            send(AppEvent.Visible(false), AppEvent.Visible(true))
            val home = await { state -> state.takeIf { it.account?.profile?.folderIds == setOf(older) }?.content(Query.Home) }
            assertTrue(home.allFiles.none { it.id == cartoon.id })
            download(horror)
            assertEquals("Horror.mkv", await { state -> state.downloads.singleOrNull()?.takeIf { it.file.id == horror.id } }.file.fileName)
            assertTrue(filesDirectory.walk().any { it.name == "${cartoon.id}.media" }, "the hidden download stays for a day")
        }
    }
}
