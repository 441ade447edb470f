package app.teleplay.android

import android.accessibilityservice.AccessibilityServiceInfo
import android.content.Intent
import android.graphics.Bitmap
import android.graphics.BitmapFactory
import android.graphics.Canvas
import android.graphics.drawable.BitmapDrawable
import android.net.Uri
import android.os.Looper
import android.view.KeyEvent
import android.view.View
import android.view.ViewGroup
import android.view.accessibility.AccessibilityEvent
import android.view.accessibility.AccessibilityManager
import androidx.collection.IntObjectMap
import androidx.compose.ui.platform.ViewRootForTest
import androidx.compose.ui.semantics.SemanticsNode
import androidx.compose.ui.semantics.getAllSemanticsNodes
import androidx.compose.ui.unit.IntSize
import androidx.media3.ui.PlayerView
import app.teleplay.core.api.Change
import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.Library
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.Report
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.PhotosScreen
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.screen.WallScreen
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Screen
import app.teleplay.core.state.focusedFile
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.find
import app.teleplay.core.testing.landscape
import app.teleplay.core.text.Language
import app.teleplay.core.text.currentLanguage
import kotlinx.coroutines.cancel
import kotlinx.coroutines.runBlocking
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertNull
import org.junit.Rule
import org.junit.Test
import org.junit.experimental.categories.Category
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.android.controller.ActivityController
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import org.robolectric.shadow.api.Shadow
import org.robolectric.shadows.ShadowAccessibilityRecord
import org.robolectric.util.ReflectionHelpers
import java.io.File
import java.time.Duration
import java.time.Instant

/** Marks what only draws pictures for people. It runs with `-Dpictures`. */
interface Pictures

/** The screens of the library as Android draws them and as it describes them to a screen reader. */
@RunWith(RobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class, qualifiers = "w960dp-h540dp-land-television-xhdpi")
class LooksTest {
    @get:Rule
    val directory = TemporaryFolder()

    private val sample = File("../../cmd/teleplay/internal/demo/sample")
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val state get() = application.app.state.value
    private var demo: Demo? = null
    private var controller: ActivityController<MainActivity>? = null
    private val activity get() = checkNotNull(controller).get()

    @After
    fun close() = demo.use {
        controller?.close()
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofSeconds(1))
        application.scope.cancel()
        application.engine.player.release()
        currentLanguage = Language.english
    }

    private fun logIn(server: Demo) {
        demo = server
        val link = Intent(Intent.ACTION_VIEW, Uri.parse("teleplay://server?address=${server.origin}"))
        controller = Robolectric.buildActivity(MainActivity::class.java, link).setup().windowFocusChanged(true)
        val code = await("the code") { ((state.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code }
        runBlocking { server.confirm(code) }
        await("Home") { state.content(Query.Home) }
    }

    private fun press(vararg codes: Int) = codes.forEach { code ->
        listOf(KeyEvent.ACTION_DOWN, KeyEvent.ACTION_UP).forEach { activity.dispatchKeyEvent(KeyEvent(it, code)) }
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofMillis(50))
    }

    private fun drawn(): Bitmap = activity.window.decorView.let { view ->
        Bitmap.createBitmap(view.width, view.height, Bitmap.Config.ARGB_8888).also { view.draw(Canvas(it)) }
    }

    private fun views(view: View = activity.window.decorView): List<View> =
        listOf(view) + if (view is ViewGroup) (0 until view.childCount).flatMap { views(checkNotNull(view.getChildAt(it))) } else emptyList()

    /** The accessibility node that has the focus, or null. */
    private fun focusedNode(): SemanticsNode? {
        val view = views().first { it is ViewRootForTest }
        (view as ViewRootForTest).measureAndLayoutForTest()
        val nodes = view.semanticsOwner.getAllSemanticsNodes(mergingEnabled = true)
        return nodes.singleOrNull { view.accessibilityNodeProvider?.createAccessibilityNodeInfo(it.id)?.isFocused == true }
    }

    /** Compose compares its nodes every 100 ms of real time, and reports only the changes of nodes that it knows from then. */
    private fun isKnownToCompose(node: SemanticsNode): Boolean {
        val delegate = ReflectionHelpers.getField<Any>(views().first { it is ViewRootForTest }, "composeAccessibilityDelegate")
        return node.id in ReflectionHelpers.getField<IntObjectMap<*>>(delegate, "previousSemanticsNodes")
    }

    /** The id of the node that the last event about the focus names. */
    private fun announced(manager: AccessibilityManager): Int? = shadowOf(manager).sentAccessibilityEvents
        .lastOrNull { it.eventType == AccessibilityEvent.TYPE_VIEW_FOCUSED }?.let { Shadow.extract<ShadowAccessibilityRecord>(it).virtualDescendantId }

    @Test
    fun `a screen reader follows the remote control along a row, into a menu, back, and to the tabs`() {
        val manager = checkNotNull(application.getSystemService(AccessibilityManager::class.java))
        shadowOf(manager).setEnabledAccessibilityServiceList(listOf(AccessibilityServiceInfo()))
        shadowOf(manager).setEnabled(true)
        shadowOf(manager).setTouchExplorationEnabled(true)
        logIn(Demo())
        await("four photos") { state.content(Query.Home)?.recent?.takeIf { it.size == 4 } }
        val changesOfPage = listOf(KeyEvent.KEYCODE_MENU, KeyEvent.KEYCODE_ESCAPE)
        val steps = List(3) { KeyEvent.KEYCODE_DPAD_RIGHT } +
            listOf(KeyEvent.KEYCODE_MENU, KeyEvent.KEYCODE_DPAD_DOWN, KeyEvent.KEYCODE_ESCAPE, KeyEvent.KEYCODE_DPAD_UP)
        for (key in steps) {
            shadowOf(Looper.getMainLooper()).idleFor(Duration.ofMillis(500))
            await("the nodes before key $key") { focusedNode()?.takeIf(::isKnownToCompose) }
            press(key)
            val node = await("the focus after key $key") { focusedNode()?.takeIf { checkNotNull(state.focusedItem).title in it.config.toString() } }
            if (key !in changesOfPage) await("the event after key $key") { announced(manager)?.takeIf { it == node.id } }
        }
        assertEquals("Home", state.focusedItem?.title)
    }

    @Test
    fun `a picture is decoded no larger than its place needs`() {
        fun sizeFor(width: Int, height: Int) = decodeToCover(landscape(1, width = 1_920), IntSize(width, height))?.let { it.width to it.height }
        assertEquals(listOf(1_280 to 720, 400 to 225, 1_920 to 1_080), listOf(sizeFor(1_280, 720), sizeFor(225, 225), sizeFor(4_000, 4_000)))
        assertNull(decodeToCover(ByteArray(9), IntSize(9, 9)))
    }

    /** The demo's sample library, with videos as long as real ones. Each shows its cover. */
    private fun longSample(): String {
        val library = directory.newFolder().also { sample.copyRecursively(it) }
        library.walk().filter { it.extension == "mp4" || it.extension == "mkv" }.sorted().forEachIndexed { index, video ->
            val isEpisode = "S0" in video.name
            val cover = File(sample, "../covers/${video.name}.jpg").copyTo(File(directory.root, "$index.jpg"))
            val minutes = if (isEpisode) 34 + index else 92 + 5 * index
            ffmpeg(
                directory.root,
                "$index.${video.extension}",
                "-loop 1 -framerate 1/30 -i ${cover.name} -t ${minutes * 60} -s 160x90 -pix_fmt yuv420p -preset ultrafast",
            )
                .copyTo(video, overwrite = true)
            if (isEpisode) cover.copyTo(File(video.parent, "${video.nameWithoutExtension}-thumb.jpg"))
        }
        return library.path
    }

    /** Logs in to a library in which three videos are started, one is watched and one is kept. */
    private fun visit() {
        val server = Demo(library = longSample(), ffmpeg = true)
        logIn(server)
        await("the artwork") { state.content(Query.Home)?.works?.takeIf { all -> all.count { it.posterUrl != null && it.minAge != null } >= 9 } }
        runBlocking {
            val library = Library(server.logIn())
            for ((name, part) in listOf("Colony" to 1.0, "Northern Waters - S01E02" to 0.6, "Salt Road" to 0.2, "Slow Orbit" to 0.7, "Night Tram" to 0.35)) {
                val file = library.find(name)
                library.report(Report(file.id, file.duration * part, file.duration, part == 1.0, Instant.now().toString()))
            }
            library.change(Change.KeepAtHome(KeepTarget(fileId = library.find("Night Tram").id)))
        }
        await("the started films") { state.content(Query.Home)?.continueWatching?.takeIf { it.size == 4 } }
    }

    private val device get() = if (state.isTv) "tv" else activity.resources.configuration.run { "${screenWidthDp}x$screenHeightDp" }

    /** Waits until the screen has stopped changing. */
    private fun save(name: String) {
        await(name) { state.takeIf { it.queries.all { query -> query in it.answers } } }
        var last: Bitmap? = null
        var same = 0
        var turns = 0
        val picture = await(name) {
            if (turns++ % 25 == 0) last = drawn().also { same = if (it.sameAs(last)) same + 1 else 0 }
            last.takeIf { same >= 3 }
        }
        val file = File("target/screens").apply { mkdirs() }.resolve("$device-library-$name.png")
        file.outputStream().use { picture.compress(Bitmap.CompressFormat.PNG, 100, it) }
    }

    private fun show(name: String, screen: Screen) {
        application.app.send(AppEvent.OpenTab(screen))
        shadowOf(Looper.getMainLooper()).idle()
        save(name)
    }

    private fun work(title: String) = WorkScreen(checkNotNull(state.content(Query.Home)).works.first { it.title == title })

    private fun showAll() {
        show("home", HomeScreen)
        show("films", WallScreen(WorkFilter(WorkKind.Film)))
        show("film", work("Night Tram"))
        show("film-without-artwork", work("Countdown"))
        show("album", work("Small Steps"))
        show("search", SearchScreen("n"))
        show("folders", FolderScreen(checkNotNull(state.content(Query.Home)).folders.first { it.name == "Films" }))
        show("photos", PhotosScreen())
        show("settings", SettingsScreen)
        show("series", work("Northern Waters"))
    }

    @Test
    @Category(Pictures::class)
    fun `pictures of a television`() {
        visit()
        showAll()
        press(KeyEvent.KEYCODE_DPAD_DOWN, KeyEvent.KEYCODE_DPAD_DOWN)
        save("episodes")
        press(KeyEvent.KEYCODE_ESCAPE, KeyEvent.KEYCODE_DPAD_DOWN, KeyEvent.KEYCODE_DPAD_RIGHT)
        save("home-posters")
        press(KeyEvent.KEYCODE_MENU)
        save("menu")
        press(KeyEvent.KEYCODE_ESCAPE, KeyEvent.KEYCODE_DPAD_UP)
        openPlayer(checkNotNull(state.focusedFile))
        save("player")
    }

    private fun openPlayer(film: MediaFile) {
        checkNotNull(demo).run { signal(origin, "STOP") }
        listOf(
            PlayerEvent.Play(film, film.startAt * 1_000L),
            PlayerEvent.SetPlaying(false),
            PlayerEvent.Prepared(film, emptyList()),
        ).forEach(application.app::send)
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofSeconds(1))
        application.app.send(PlayerEvent.Status(film.id, Phase.Ready, film.startAt * 1_000L, film.durationMs))
        press(KeyEvent.KEYCODE_DPAD_DOWN)
        drawn()
        // Robolectric decodes no video, so the film's backdrop stands in for its picture.
        val frame = File(sample, "Films/Night Tram (2023)/fanart.jpg").readBytes().let { BitmapFactory.decodeByteArray(it, 0, it.size) }
        views().first { it is PlayerView }.foreground = BitmapDrawable(activity.resources, frame)
    }

    private fun inEachLanguage(draw: (tag: String) -> Unit) = state.languages.tags.drop(1).forEach {
        application.app.send(AppEvent.DeviceLanguages(listOf(it)))
        draw(it)
    }

    @Test
    @Category(Pictures::class)
    fun `languages on a television`() {
        visit()
        inEachLanguage {
            show("home-$it", HomeScreen)
            show("film-$it", work("Night Tram"))
            show("settings-$it", SettingsScreen)
            show("search-$it", SearchScreen("n"))
        }
        openPlayer(checkNotNull(work("Northern Waters").work.play))
        inEachLanguage { save("player-$it") }
    }

    @Test
    @Category(Pictures::class)
    @Config(qualifiers = "w411dp-h891dp-xhdpi")
    fun `languages on a phone`() = `languages on a television`()

    @Test
    @Category(Pictures::class)
    @Config(qualifiers = "w360dp-h780dp-xhdpi")
    fun `pictures of a phone`() {
        visit()
        showAll()
        openPlayer(checkNotNull(work("Night Tram").work.play))
        application.app.send(PlayerEvent.ShowControls(true))
        save("player")
    }

    @Test
    @Category(Pictures::class)
    @Config(qualifiers = "w800dp-h360dp-land-hdpi")
    fun `pictures of a phone on its side`() = `pictures of a phone`()

    @Test
    @Category(Pictures::class)
    @Config(qualifiers = "w1280dp-h800dp-land-mdpi")
    fun `pictures of a tablet`() = `pictures of a phone`()
}
