package app.teleplay.android

import android.app.PictureInPictureParams
import android.content.pm.ActivityInfo
import android.content.pm.PackageManager
import android.os.Build
import android.util.Rational
import android.view.WindowManager
import androidx.activity.ComponentActivity
import androidx.annotation.RequiresApi
import androidx.core.view.WindowCompat
import androidx.core.view.WindowInsetsCompat
import androidx.core.view.WindowInsetsControllerCompat
import androidx.media3.common.Player
import app.teleplay.core.player.Phase
import app.teleplay.core.screen.PhotoScreen
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppState

/** Sets up the window for a film: full screen, landscape, no screen saver, the refresh rate, and picture in picture. */
internal class PlayerWindow(private val activity: ComponentActivity, private val player: Player) {
    private data class Needs(val fullScreen: Boolean, val film: Boolean, val playing: Boolean, val awake: Boolean, val ratio: Float?, val frameRate: Float?)

    private val window = activity.window
    private val hasPictureInPicture = !activity.teleplay.device.isTv && activity.packageManager.hasSystemFeature(PackageManager.FEATURE_PICTURE_IN_PICTURE)
    private var needs: Needs? = null
    private val refreshRates = RefreshRates(activity)

    fun follow(state: AppState) {
        val screen = state.fullScreen.screen
        val film = state.playback?.takeIf { it.isVideo && screen == PlayerScreen }
        // The screen may go to sleep while a question waits at the end of an episode.
        val playing = film != null && film.playing && (film.phase != Phase.Ended || film.nextAt != null)
        val frameRate = film?.frameRate?.takeIf { state.preferences.matchFrameRate }
        val slideShow = screen is PhotoScreen && screen.nextAt != null
        val new = Needs(film != null || screen is PhotoScreen, film != null, playing, playing || slideShow, player.videoSize.ratio, frameRate)
        if (new != needs) apply(new)
        if (needs?.film == true && !new.film && Build.VERSION.SDK_INT >= 26 && activity.isInPictureInPictureMode) activity.moveTaskToBack(false)
        needs = new
    }

    private fun apply(needs: Needs) {
        window.decorView.keepScreenOn = needs.awake
        WindowCompat.getInsetsController(window, window.decorView).run {
            systemBarsBehavior = WindowInsetsControllerCompat.BEHAVIOR_SHOW_TRANSIENT_BARS_BY_SWIPE
            if (needs.fullScreen) hide(WindowInsetsCompat.Type.systemBars()) else show(WindowInsetsCompat.Type.systemBars())
        }
        // Between two episodes the format and the frame rate are unknown for a moment. The window then stays as it is.
        if (!needs.film || needs.ratio != null) {
            val wide = needs.film && (needs.ratio ?: 0f) > 1
            activity.requestedOrientation = if (wide) ActivityInfo.SCREEN_ORIENTATION_SENSOR_LANDSCAPE else ActivityInfo.SCREEN_ORIENTATION_UNSPECIFIED
        }
        window.attributes = window.attributes.apply {
            if (needs.frameRate != 0f) preferredDisplayModeId = needs.frameRate?.let(refreshRates::modeFor) ?: 0
            if (!needs.film) screenBrightness = WindowManager.LayoutParams.BRIGHTNESS_OVERRIDE_NONE
        }
        if (Build.VERSION.SDK_INT >= 26 && hasPictureInPicture) activity.setPictureInPictureParams(pictureInPicture(needs))
    }

    /** From Android 12 on, the system enters picture in picture by itself. */
    fun onUserLeaves() {
        val playing = needs?.takeIf { it.playing } ?: return
        if (Build.VERSION.SDK_INT < 26 || Build.VERSION.SDK_INT >= 31 || !hasPictureInPicture) return
        runCatching { activity.enterPictureInPictureMode(pictureInPicture(playing)) }
    }

    @RequiresApi(26)
    private fun pictureInPicture(needs: Needs) = PictureInPictureParams.Builder().apply {
        setAspectRatio(Rational(((needs.ratio ?: (16f / 9)).coerceIn(0.42f, 2.38f) * 1_000).toInt(), 1_000)) // Android refuses other formats
        if (Build.VERSION.SDK_INT >= 31) setAutoEnterEnabled(needs.playing)
    }.build()
}
