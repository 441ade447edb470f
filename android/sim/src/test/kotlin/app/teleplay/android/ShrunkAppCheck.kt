package app.teleplay.android

import android.accessibilityservice.AccessibilityServiceInfo
import android.app.Activity
import android.content.Intent
import android.graphics.Canvas
import android.graphics.SurfaceTexture
import android.net.Uri
import android.view.KeyEvent
import android.view.Surface
import android.view.SurfaceHolder
import android.view.SurfaceView
import android.view.View
import android.view.ViewGroup
import android.view.accessibility.AccessibilityManager
import app.teleplay.core.api.Library
import app.teleplay.core.api.LoginCode
import app.teleplay.core.api.Report
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.find
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.runBlocking
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertThrows
import org.junit.Rule
import org.junit.Test
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.junit.runners.model.FrameworkMethod
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import org.robolectric.internal.bytecode.InstrumentationConfiguration
import java.time.Instant

/** Robolectric cannot instrument the classes that come from a dex file. */
class TranslatedCodeRunner(test: Class<*>) : RobolectricTestRunner(test) {
    override fun createClassLoaderConfig(method: FrameworkMethod): InstrumentationConfiguration =
        InstrumentationConfiguration.Builder(super.createClassLoaderConfig(method)).doNotInstrumentPackage("androidx").build()
}

/**
 * The app as R8 has shrunk it, against the real program. `apk.sh try` runs it, not Maven. R8 removes and changes the app's methods, so this test
 * uses only what a person uses: keys and the text on the screen.
 */
@RunWith(TranslatedCodeRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [28, 35], qualifiers = "w960dp-h540dp-land-television-mdpi")
class ShrunkAppCheck {
    @get:Rule
    val directory = TemporaryFolder()

    private val demo = Demo(ffmpeg = true)
    private lateinit var activity: Activity

    @After
    fun close() = demo.close()

    private fun View.all(): List<View> = listOf(this) + ((this as? ViewGroup)?.run { (0 until childCount).flatMap { getChildAt(it).all() } }.orEmpty())

    /** Compose lays out its nodes only when it draws them. */
    private fun views() = activity.window.decorView.apply { draw(Canvas()) }.all()

    /** What a screen reader finds. Compose numbers its nodes from 1. */
    private fun texts(): List<String> = views().mapNotNull { it.accessibilityNodeProvider }.flatMap { nodes ->
        (1..2_000).mapNotNull(nodes::createAccessibilityNodeInfo).flatMap { listOfNotNull(it.text, it.contentDescription) }.map { it.toString() }
    }

    /** Reading the screen is slow, and the player's clock moves only between two looks. So most looks are left out. */
    private fun <T : Any> awaitScreen(description: String, what: (List<String>) -> T?): T {
        var looks = 0
        return await(description) { if (looks++ % 50 == 0) what(texts()) else null }
    }

    private fun awaitText(pattern: String) = awaitScreen("the text $pattern") { it.find(Regex(pattern)::matches) }

    private fun awaitReady(time: String) = awaitScreen("the film at $time") { texts -> texts.takeIf { time in it && "Loading…" !in it } }

    private fun startScreenReader() = with(shadowOf(RuntimeEnvironment.getApplication().getSystemService(AccessibilityManager::class.java))) {
        setEnabledAccessibilityServiceList(listOf(AccessibilityServiceInfo()))
        setEnabled(true)
    }

    private fun press(vararg codes: Int) = codes.forEach { code ->
        listOf(KeyEvent.ACTION_DOWN, KeyEvent.ACTION_UP).forEach { activity.dispatchKeyEvent(KeyEvent(it, code)) }
    }

    /** Robolectric gives a SurfaceView no surface. */
    private fun attachSurface() {
        val fake = shadowOf(await("the view of the film") { views().filterIsInstance<SurfaceView>().firstOrNull() }).fakeSurfaceHolder
        val surface = Surface(SurfaceTexture(1))
        val holder = object : SurfaceHolder by fake {
            override fun getSurface() = surface
        }
        fake.callbacks.forEach { it.surfaceCreated(holder) }
    }

    @Test
    fun `the shrunk app logs in, resumes a film, seeks, reports the position, and plays`() {
        assertThrows("the class path has the shrunk Media3 alone", ClassNotFoundException::class.java) {
            Class.forName("androidx.media3.ui.TrackSelectionDialogBuilder")
        }
        val decoders = StandInDecoders().apply { install() }
        // The film is silent, because the stand-in for sound has no output, which stops a long film.
        val inputs = "-f lavfi -i testsrc=size=160x90:rate=1:duration=900,noise=alls=30:allf=t"
        val bytes = ffmpeg(directory.root, "film.mkv", "$inputs -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 5").readBytes()

        fun awaitFrame(second: Int) {
            val frame = fingerprint(ffmpeg(directory.root, "$second.h264", "-ss $second.5 -i film.mkv -c:v copy -frames:v 1").readBytes())
            await("the frame at $second s") { decoders.frames.find { it == frame } }
        }
        val otherDevice = runBlocking { Library(demo.logIn()) }
        val film = runBlocking {
            demo.sendFile("Disc.mkv", bytes, "video", seconds = 900)
            otherDevice.find("Disc").also { otherDevice.report(Report(it.id, 302.0, 900.0, null, Instant.now().toString())) }
        }
        runBlocking { otherDevice.bytes("/api/stream/${film.id}") } // seeks are exact in a film that is at home

        startScreenReader()
        val link = Intent(Intent.ACTION_VIEW, Uri.parse("teleplay://server?address=${demo.origin}"))
        activity = Robolectric.buildActivity(Class.forName("app.teleplay.android.MainActivity").asSubclass(Activity::class.java), link).setup().get()
        val code = awaitText("[0-9]{6}")
        runBlocking { demo.confirm(LoginCode(code, "", awaitText("[0-9]{2}"), 0, 0, "start=$code")) }
        awaitText("Continue watching")

        press(KeyEvent.KEYCODE_DPAD_CENTER, KeyEvent.KEYCODE_MEDIA_PAUSE)
        attachSurface()
        awaitFrame(300)
        awaitReady("5:02")
        val stored = CoroutineScope(Dispatchers.IO).async { otherDevice.changes().map { otherDevice.file(film.id).startAt }.first { it != 302 } }
        press(KeyEvent.KEYCODE_DPAD_LEFT)
        awaitFrame(290)
        awaitReady("4:52")
        await("the position on the server") { stored.takeIf { it.isCompleted } }
        assertEquals(292, runBlocking { stored.await() })

        press(KeyEvent.KEYCODE_MEDIA_PLAY)
        awaitText("5:0[0-9]")

        RuntimeEnvironment.setQualifiers("+ru")
        activity.application.run { onConfigurationChanged(resources.configuration) }
        press(KeyEvent.KEYCODE_MEDIA_STOP)
        awaitText("Главная")
    }
}
