package app.teleplay.android

import android.content.Intent
import android.os.Bundle
import android.view.KeyEvent
import androidx.activity.ComponentActivity
import androidx.activity.SystemBarStyle
import androidx.activity.addCallback
import androidx.activity.compose.setContent
import androidx.activity.enableEdgeToEdge
import androidx.compose.runtime.collectAsState
import androidx.compose.runtime.getValue
import androidx.compose.runtime.mutableStateOf
import androidx.compose.runtime.setValue
import androidx.lifecycle.lifecycleScope
import app.teleplay.core.run.isDownloading
import app.teleplay.core.screen.PinEvent
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Key
import app.teleplay.core.state.KeyFilter
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.SavedState
import app.teleplay.core.state.backLeavesApp
import app.teleplay.core.state.snapshot
import app.teleplay.ui.AppView
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.launch

private val keys = mapOf(
    KeyEvent.KEYCODE_DPAD_LEFT to Key.Left,
    KeyEvent.KEYCODE_DPAD_RIGHT to Key.Right,
    KeyEvent.KEYCODE_DPAD_UP to Key.Up,
    KeyEvent.KEYCODE_DPAD_DOWN to Key.Down,
    KeyEvent.KEYCODE_DPAD_CENTER to Key.Ok,
    KeyEvent.KEYCODE_ENTER to Key.Ok,
    KeyEvent.KEYCODE_NUMPAD_ENTER to Key.Ok,
    KeyEvent.KEYCODE_BUTTON_A to Key.Ok,
    KeyEvent.KEYCODE_ESCAPE to Key.Back,
    KeyEvent.KEYCODE_MENU to Key.Menu,
    KeyEvent.KEYCODE_SEARCH to Key.Search,
    KeyEvent.KEYCODE_MEDIA_PLAY_PAUSE to Key.PlayPause,
    KeyEvent.KEYCODE_MEDIA_PLAY to Key.Play,
    KeyEvent.KEYCODE_MEDIA_PAUSE to Key.Pause,
    KeyEvent.KEYCODE_MEDIA_STOP to Key.Stop,
    KeyEvent.KEYCODE_MEDIA_REWIND to Key.Rewind,
    KeyEvent.KEYCODE_MEDIA_FAST_FORWARD to Key.Forward,
    KeyEvent.KEYCODE_MEDIA_NEXT to Key.Next,
    KeyEvent.KEYCODE_MEDIA_PREVIOUS to Key.Previous,
    KeyEvent.KEYCODE_CAPTIONS to Key.Subtitles,
)

private val digitKeys = (KeyEvent.KEYCODE_0..KeyEvent.KEYCODE_9) + (KeyEvent.KEYCODE_NUMPAD_0..KeyEvent.KEYCODE_NUMPAD_9)
private const val SAVED = "teleplay"

class MainActivity : ComponentActivity() {
    private val app get() = teleplay.app
    private val keyFilter = KeyFilter()
    private val effects = ActivityEffects(this) { app.send(it) }
    private val playerWindow by lazy { PlayerWindow(this, teleplay.engine.player) }
    private var inPictureInPicture by mutableStateOf(false)

    override fun onCreate(savedInstanceState: Bundle?) {
        enableEdgeToEdge(SystemBarStyle.dark(0), SystemBarStyle.dark(0))
        super.onCreate(savedInstanceState)
        teleplay.device.activityEffects = effects
        val saved = SavedState.decode(savedInstanceState?.getString(SAVED))
        effects.handedOver = saved.handedOver
        app.send(ProfileEvent.Opened(saved.snapshot))
        val back = onBackPressedDispatcher.addCallback(this) { app.send(AppEvent.Pressed(Key.Back)) }
        lifecycleScope.launch { app.state.collect { back.isEnabled = !it.backLeavesApp } }
        addOnPictureInPictureModeChangedListener { inPictureInPicture = it.isInPictureInPictureMode }
        addOnUserLeaveHintListener { playerWindow.onUserLeaves() }
        addOnNewIntentListener(effects::receive)
        if (savedInstanceState == null && intent.flags and Intent.FLAG_ACTIVITY_LAUNCHED_FROM_HISTORY == 0) effects.receive(intent)
        lifecycleScope.launch { app.state.collect(playerWindow::follow) }
        lifecycleScope.launch {
            app.state.map { it.playback != null && it.visible }.distinctUntilChanged().collect {
                if (it) runCatching { startService(Intent(this@MainActivity, PlaybackService::class.java)) }
            }
        }
        lifecycleScope.launch {
            app.state.map { it.isDownloading && it.visible }.distinctUntilChanged().collect {
                if (it) {
                    keepRunningForDownloads(this@MainActivity)
                    effects.askForNotifications()
                }
            }
        }
        val platform = AndroidPlatform(app)
        setContent {
            val state by app.state.collectAsState()
            AppView(state, platform, onlyVideo = inPictureInPicture, subtitles = { Subtitles(teleplay.engine, state.preferences, it) }) {
                VideoView(teleplay.engine.player, state.playback?.zoom)
            }
        }
    }

    override fun onStart() {
        super.onStart()
        app.send(networkState(this))
        app.send(AppEvent.Visible(true))
    }

    override fun onStop() {
        if (!isChangingConfigurations) app.send(AppEvent.Visible(false))
        super.onStop()
    }

    override fun onSaveInstanceState(outState: Bundle) {
        super.onSaveInstanceState(outState)
        outState.putString(SAVED, SavedState(app.state.value.snapshot(System.currentTimeMillis()), effects.handedOver).encode())
    }

    override fun onDestroy() {
        if (teleplay.device.activityEffects === effects) teleplay.device.activityEffects = null
        super.onDestroy()
    }

    /** Core moves the focus, not Android. The keys of the keyboard on the screen belong to the text field. */
    override fun dispatchKeyEvent(event: KeyEvent): Boolean {
        val digit = digitKeys.indexOf(event.keyCode)
        if (digit >= 0 && app.state.value.top.screen is PinScreen) {
            if (event.action == KeyEvent.ACTION_DOWN && event.repeatCount == 0) app.send(PinEvent.Digit(digit % 10, byNumberKey = true))
            return true
        }
        val typed = event.flags and KeyEvent.FLAG_SOFT_KEYBOARD != 0 && !app.state.value.isTv
        val key = keys[event.keyCode]?.takeUnless { typed } ?: return super.dispatchKeyEvent(event)
        keyFilter.eventFor(key, event.action == KeyEvent.ACTION_DOWN, event.repeatCount > 0, event.eventTime)?.let(app::send)
        return true
    }
}
