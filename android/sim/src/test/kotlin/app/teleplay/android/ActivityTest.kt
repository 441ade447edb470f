package app.teleplay.android

import android.app.job.JobScheduler
import android.content.ContentProvider
import android.content.ContentUris
import android.content.ContentValues
import android.content.Intent
import android.database.MatrixCursor
import android.graphics.Bitmap
import android.graphics.Canvas
import android.media.tv.TvContract
import android.media.tv.TvContract.WatchNextPrograms
import android.net.Uri
import android.os.Looper
import android.provider.Settings
import android.view.KeyEvent
import androidx.media3.common.MediaMetadata
import androidx.media3.common.Player
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.Query
import app.teleplay.core.download.DownloadState
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.FileMenu
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.step
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.find
import kotlinx.coroutines.async
import kotlinx.coroutines.cancel
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.mapNotNull
import kotlinx.coroutines.runBlocking
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertFalse
import org.junit.Assert.assertTrue
import org.junit.Rule
import org.junit.Test
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.android.controller.ActivityController
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import java.io.File
import java.time.Duration
import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.atomic.AtomicLong

/** The activity with all its adapters against the real program. It draws into `target/screens/`. */
@RunWith(RobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class)
class ActivityTest {
    @get:Rule
    val directory = TemporaryFolder()

    private val demo = Demo()
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val state get() = application.app.state.value
    private lateinit var controller: ActivityController<MainActivity>
    private var lastPicture: Bitmap? = null
    private val activity get() = controller.get()

    @After
    fun close() = demo.use {
        controller.close()
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofSeconds(1)) // Compose draws nothing in the next test if it still waits for a frame of this one
        application.scope.cancel()
        application.engine.player.release()
    }

    private fun logIn() {
        controller =
            Robolectric.buildActivity(MainActivity::class.java, Intent(Intent.ACTION_VIEW, Uri.parse("teleplay://server?address=${demo.origin}"))).setup()
        val code = await("the code") { ((state.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code }
        draw("login")
        runBlocking { demo.confirm(code) }
        await("Home") { state.content(Query.Home) }
    }

    private fun recent(name: String) = await(name) { state.content(Query.Home)?.recent?.find { it.fileName == name } }

    private fun press(code: Int, heldMs: Long = 0) {
        for (at in 0..heldMs step 50) activity.dispatchKeyEvent(KeyEvent(0, at, KeyEvent.ACTION_DOWN, code, (at / 50).toInt()))
        activity.dispatchKeyEvent(KeyEvent(0, heldMs, KeyEvent.ACTION_UP, code, 0))
        shadowOf(Looper.getMainLooper()).idle()
    }

    private fun draw(name: String) {
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofMillis(500))
        val view = activity.window.decorView
        val bitmap = Bitmap.createBitmap(view.width, view.height, Bitmap.Config.ARGB_8888)
        view.draw(Canvas(bitmap))
        assertFalse("the screen has not changed for $name", bitmap.sameAs(lastPicture))
        lastPicture = bitmap
        val file = File("target/screens").apply { mkdirs() }.resolve("${if (state.isTv) "tv" else "phone"}-$name.png")
        file.outputStream().use { bitmap.compress(Bitmap.CompressFormat.PNG, 100, it) }
    }

    private fun sound(name: String) = ffmpeg(directory.root, name, "-f lavfi -i sine=duration=600:sample_rate=8000 -c:a pcm_s16le").readBytes()

    /** Android's table of "Watch Next", as far as the app uses it. */
    class TvProvider : ContentProvider() {
        val rows = ConcurrentHashMap<Long, ContentValues>()
        private val ids = AtomicLong()

        override fun onCreate() = true

        override fun getType(uri: Uri) = null

        override fun insert(uri: Uri, values: ContentValues?): Uri = ContentUris.withAppendedId(
            uri,
            ids.incrementAndGet().also {
                rows[it] =
                    checkNotNull(values)
            },
        )

        override fun delete(uri: Uri, selection: String?, arguments: Array<String>?) = listOfNotNull(rows.remove(ContentUris.parseId(uri))).size

        override fun update(uri: Uri, values: ContentValues?, selection: String?, arguments: Array<String>?) = 0

        override fun query(uri: Uri, columns: Array<String>?, selection: String?, arguments: Array<String>?, order: String?) = MatrixCursor(columns).apply {
            rows.forEach { (id, row) -> addRow(columns.orEmpty().map { if (it == "_id") id else row[it] ?: 1 }) }
        }
    }

    @Test
    @Config(qualifiers = "w960dp-h540dp-land-television-xhdpi")
    fun `a television follows the remote control, plays and seeks a film, and fills Watch Next`() {
        val watchNext = Robolectric.buildContentProvider(TvProvider::class.java).create(TvContract.AUTHORITY).get()
        runBlocking { demo.sendFile("Radio play.mkv", sound("film.mkv"), "video", seconds = 600) }
        logIn()
        val film = recent("Radio play.mkv")
        await("the film's poster") { state.focusedItem?.work }
        press(KeyEvent.KEYCODE_DPAD_DOWN)
        press(KeyEvent.KEYCODE_DPAD_RIGHT, heldMs = 300)
        assertEquals(3, state.top.focus.index)
        press(KeyEvent.KEYCODE_DPAD_CENTER, heldMs = 600)
        assertTrue(state.top.screen is FileMenu)
        draw("menu")
        activity.onBackPressedDispatcher.onBackPressed()
        draw("home")
        assertEquals(HomeScreen, state.top.screen)

        demo.signal(demo.origin, "STOP") // the film must not start before the pause, because Robolectric plays hundreds of times too fast
        application.app.send(LibraryEvent.OpenFile(film))
        shadowOf(Looper.getMainLooper()).idle()
        assertTrue(activity.window.decorView.keepScreenOn)
        press(KeyEvent.KEYCODE_MEDIA_PAUSE)
        demo.signal(demo.origin, "CONT")
        await("the film") { state.playback?.takeIf { it.phase == Phase.Ready } }
        repeat(8) { press(KeyEvent.KEYCODE_DPAD_RIGHT) }
        draw("player")
        press(KeyEvent.KEYCODE_DPAD_CENTER)
        await("the seek") { application.engine.player.takeIf { it.playbackState == Player.STATE_READY && it.currentPosition >= 180_000 } }
        assertFalse(activity.window.decorView.keepScreenOn)
        press(KeyEvent.KEYCODE_MEDIA_STOP)

        val row = await("Watch Next") { watchNext.rows.values.find { it[WatchNextPrograms.COLUMN_TITLE] == film.label } }
        val opened = application.scope.async { application.app.state.mapNotNull { it.playback }.first().positionMs }
        controller.newIntent(Intent.parseUri(row.getAsString(WatchNextPrograms.COLUMN_INTENT_URI), Intent.URI_INTENT_SCHEME))
        await("the film again") { opened.takeIf { it.isCompleted } }
        assertEquals(180_000, runBlocking { opened.await() })
    }

    @Test
    @Config(qualifiers = "w411dp-h891dp-xhdpi")
    fun `a phone downloads, and plays music in the background with the buttons of the lock screen`() {
        runBlocking { (1..2).forEach { demo.sendFile("Track $it.wav", sound("$it.wav"), "audio", seconds = 600) } }
        logIn()
        val (first, second) = listOf(recent("Track 1.wav"), recent("Track 2.wav"))
        draw("home")

        listOf(AppEvent.Network(online = true, wifi = false), AppEvent.Run(ServerEffect.StartDownloads(listOf(second)))).forEach(application.app::send)
        assertTrue(await("the job") { application.getSystemService(JobScheduler::class.java)?.allPendingJobs?.firstOrNull() }.isUserInitiated)
        val service = Robolectric.buildService(DownloadService::class.java).create().startCommand(0, 1).get()
        await("the notification") { shadowOf(service).lastForegroundNotification.takeIf { shadowOf(it).contentText == "Waiting for Wi-Fi" } }
        application.app.send(AppEvent.Network(online = true, wifi = true))
        await("the end of the download") { service.takeIf { shadowOf(it).isStoppedBySelf } }
        assertEquals(DownloadState.Done, state.downloads.single().state)

        listOf(LibraryEvent.OpenFile(first), PlayerEvent.SetPlaying(false)).forEach(application.app::send)
        await("the queue") { state.playback?.takeIf { it.phase == Phase.Ready && it.following(1)?.id == second.id } }
        draw("music")
        Settings.System.putInt(application.contentResolver, Settings.System.SCREEN_BRIGHTNESS, 51)
        application.device.run(DeviceEffect.ChangeBrightness(0.1f))
        assertEquals("the first slide starts at the screen's brightness", 0.3f, activity.window.attributes.screenBrightness, 0.01f)
        assertTrue(generateSequence { shadowOf(application).nextStartedService }.any { it.component?.className == PlaybackService::class.java.name })
        val playback = Robolectric.buildService(PlaybackService::class.java).create()
        controller.pause().stop()
        val lockScreen = playback.get().sessions.single().player
        val titles = ArrayList<String>()
        lockScreen.addListener(
            object : Player.Listener {
                override fun onMediaMetadataChanged(metadata: MediaMetadata) {
                    titles += metadata.title.toString()
                }
            },
        )
        application.app.send(PlayerEvent.ToggleRepeat)
        lockScreen.seekToNext()
        await("the next song") { titles.find { it == second.label } }
        lockScreen.pause()
        await("the pause") { state.playback?.takeIf { !it.playing } }
        playback.destroy()
    }
}
