package app.teleplay.android

import android.app.Activity
import android.content.ContentProvider
import android.content.ContentValues
import android.content.Intent
import android.content.res.XmlResourceParser
import android.media.tv.TvContract
import android.net.Uri
import android.os.Bundle
import android.os.Looper
import android.view.KeyEvent
import app.teleplay.core.api.Tokens
import app.teleplay.core.followLog
import app.teleplay.core.run.App
import app.teleplay.core.run.Threads
import app.teleplay.core.screen.AboutScreen
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.ShowAbout
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.store.Account
import app.teleplay.core.store.Accounts
import app.teleplay.core.store.StoredLogin
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.errorResponse
import app.teleplay.core.testing.film
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.sampleFamily
import kotlinx.coroutines.cancel
import kotlinx.coroutines.cancelChildren
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertFalse
import org.junit.Assert.assertTrue
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.android.controller.ActivityController
import org.robolectric.annotation.Config
import org.robolectric.shadows.ShadowLog
import org.robolectric.util.ReflectionHelpers
import java.io.File
import java.time.Duration
import java.util.concurrent.CopyOnWriteArrayList

/** How the app behaves towards Android. Its node responds to everything with an error. */
@RunWith(RobolectricTestRunner::class)
@Config(sdk = [35], application = TestApplication::class)
class SystemTest {
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val state get() = application.app.state.value
    private val node = FakeNode(ByteArray(1)).apply { respond = { errorResponse(503, "no_leader") } }
    private var controller: ActivityController<MainActivity>? = null

    @After
    fun close() = node.use {
        controller?.close()
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofSeconds(1))
        application.scope.cancel()
        application.engine.player.release()
    }

    private fun start(account: Account = sampleAccount, saved: Bundle? = null): MainActivity {
        val login = StoredLogin(account.copy(server = account.server.copy(origin = node.origin)), Tokens("secret-token", "secret-token"))
        Accounts(File(application.filesDir, "logins"), application.device.secrets).putFirst(login)
        val started = Robolectric.buildActivity(MainActivity::class.java).run { if (saved == null) setup() else setup(saved) }
        controller = started
        idle()
        return started.get()
    }

    private fun idle() = shadowOf(Looper.getMainLooper()).idle()

    @Test
    fun `About shows the version, the last error and the last crash, and the log has the cause but no token`() {
        val handler = checkNotNull(Thread.getDefaultUncaughtExceptionHandler())
        handler.uncaughtException(Thread.currentThread(), IllegalStateException("no surface"))
        start()
        val line = await("the log") { ShadowLog.getLogsForTag("TelePlay").find { "/api/auth/me" in it.msg } }.msg
        assertTrue(line, "no_leader" in line)
        application.app.send(AppEvent.Run(ShowAbout))
        await("About") { state.top.screen as? AboutScreen }
        val facts = state.page.rows.single().items.associate { it.title to it.detail.orEmpty() }
        assertTrue("$facts", Regex(""".+ \(\d{8}\)""").matches(facts.getValue("Version")))
        assertTrue("$facts", "has failed" in facts.getValue("Last error") && "IllegalStateException: no surface" in facts.getValue("Last crash"))
        assertFalse(ShadowLog.getLogs().any { "secret-token" in it.msg.orEmpty() })
    }

    @Test
    @Config(qualifiers = "television")
    fun `a home screen that refuses Watch Next is logged once`() {
        val lines = CopyOnWriteArrayList<String>()
        Robolectric.buildContentProvider(RefusingProvider::class.java).create(TvContract.AUTHORITY)
        followLog { lines += it }.use { repeat(2) { assertEquals(0, application.device.watchNext?.read()?.size) } }
        assertEquals(1, lines.count { "Watch Next: SecurityException" in it })
    }

    class RefusingProvider : ContentProvider() {
        override fun onCreate() = true

        override fun getType(uri: Uri) = null

        override fun insert(uri: Uri, values: ContentValues?) = throw SecurityException()

        override fun delete(uri: Uri, selection: String?, arguments: Array<String>?) = throw SecurityException()

        override fun update(uri: Uri, values: ContentValues?, selection: String?, arguments: Array<String>?) = throw SecurityException()

        override fun query(uri: Uri, columns: Array<String>?, selection: String?, arguments: Array<String>?, order: String?) = throw SecurityException()
    }

    @Test
    fun `a new process opens the last screen, and stores the position that another player returns`() {
        val first = start()
        application.app.send(AppEvent.Open(SearchScreen("night")))
        application.device.run(DeviceEffect.OpenElsewhere(film(7), "${node.origin}/api/stream/7", 0))
        val request = shadowOf(first).nextStartedActivityForResult.requestCode
        idle()
        val saved = Bundle().also { controller?.pause()?.stop()?.saveInstanceState(it)?.destroy() }

        application.scope.coroutineContext.cancelChildren()
        val newApp = lazy { App(application.device, application.engine, Threads(application.scope)) }
        ReflectionHelpers.setField(application, "lazyApp", newApp)
        assertEquals(HomeScreen, state.top.screen)
        start(saved = saved).activityResultRegistry.dispatchResult(request, Activity.RESULT_OK, Intent().putExtra("extra_position", 90_000L))
        val outbox = File(application.filesDir, "${sampleAccount.key}/outbox.json")
        assertTrue("\"file_id\":7,\"position\":90.0" in await("the position") { outbox.takeIf { it.exists() }?.readText() })
        assertEquals(SearchScreen("night"), state.top.screen)
    }

    @Test
    fun `Back on a phone's Home is left to Android, so that it can show where the gesture leads`() {
        val dispatcher = start().onBackPressedDispatcher
        assertFalse(dispatcher.hasEnabledCallbacks())
        application.app.send(AppEvent.Open(SearchScreen()))
        idle()
        assertTrue(dispatcher.hasEnabledCallbacks())
        dispatcher.onBackPressed()
        idle()
        assertEquals(HomeScreen to false, state.top.screen to dispatcher.hasEnabledCallbacks())
        assertEquals("true", attributes(application.assets.openXmlResourceParser("AndroidManifest.xml"), "enableOnBackInvokedCallback").single())
    }

    @Test
    @Config(qualifiers = "w960dp-h540dp-land-television")
    fun `the number keys of a remote control type the PIN`() {
        val activity = start(sampleFamily)
        assertTrue(activity.onBackPressedDispatcher.hasEnabledCallbacks())
        for (code in listOf(KeyEvent.KEYCODE_DPAD_CENTER, KeyEvent.KEYCODE_0, KeyEvent.KEYCODE_9, KeyEvent.KEYCODE_NUMPAD_4)) {
            listOf(KeyEvent.ACTION_DOWN, KeyEvent.ACTION_UP).forEach { activity.dispatchKeyEvent(KeyEvent(it, code)) }
            idle()
        }
        assertEquals("094", (state.top.screen as PinScreen).digits)
    }

    @Test
    fun `a box without the television mode is recognised, and a laptop is not`() {
        fun isTv(qualifiers: String, feature: String = "none"): Boolean {
            RuntimeEnvironment.setQualifiers(qualifiers)
            shadowOf(application.packageManager).setSystemFeature(feature, true)
            return AndroidDevice(application, application.device.secrets).isTv.also { shadowOf(application.packageManager).setSystemFeature(feature, false) }
        }
        val boxes = listOf("android.software.leanback", "android.hardware.hdmi.cec", "amazon.hardware.fire_tv").map { isTv("finger", it) } + isTv("notouch")
        assertEquals(List(4) { true }, boxes)
        assertEquals(listOf(false, false), listOf(isTv("finger"), isTv("notouch", "android.hardware.type.pc")))
    }

    @Test
    fun `the app trusts the certificate authorities that the user has installed, and still allows plain HTTP`() {
        val id = attributes(application.assets.openXmlResourceParser("AndroidManifest.xml"), "networkSecurityConfig").single().removePrefix("@").toInt()
        assertEquals(listOf("system", "user"), attributes(application.resources.getXml(id), "src"))
        assertEquals(listOf("true"), attributes(application.resources.getXml(id), "cleartextTrafficPermitted"))
    }

    private fun attributes(xml: XmlResourceParser, name: String): List<String> = xml.use {
        buildList {
            while (xml.next() != XmlResourceParser.END_DOCUMENT) {
                for (index in 0 until xml.attributeCount) if (xml.getAttributeName(index) == name) add(xml.getAttributeValue(index))
            }
        }
    }
}
