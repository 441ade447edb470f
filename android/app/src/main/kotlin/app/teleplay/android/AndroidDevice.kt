package app.teleplay.android

import android.content.Context
import android.content.pm.PackageManager
import android.content.res.Configuration
import android.net.ConnectivityManager
import android.net.Network
import android.net.NetworkCapabilities
import android.net.NetworkRequest
import android.net.nsd.NsdManager
import android.net.wifi.WifiManager
import android.os.Build
import android.util.Log
import androidx.core.content.pm.PackageInfoCompat
import app.teleplay.core.api.HomeNetwork
import app.teleplay.core.run.AppVersion
import app.teleplay.core.run.Device
import app.teleplay.core.run.Installer
import app.teleplay.core.run.WatchNextRow
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.store.SecretStore
import kotlinx.coroutines.flow.Flow
import java.io.File

class AndroidDevice(private val context: Context, override val secrets: SecretStore) : Device {
    /** The activity runs the effects, while there is one. */
    var activityEffects: ((DeviceEffect) -> Unit)? = null

    override val name: String = Build.MODEL
    override val isTv = isTelevision(context)
    override val version = context.packageManager.getPackageInfo(context.packageName, 0).let {
        AppVersion(it.versionName.orEmpty(), PackageInfoCompat.getLongVersionCode(it))
    }
    override val installer: Installer = AndroidInstaller(context)
    override val languages = androidLanguages(context)
    override val languageTags get() = context.resources.configuration.languageTags
    override val filesDirectory: File = context.filesDir
    override val cacheDirectory: File = context.cacheDir
    override val watchNext: WatchNextRow? = if (isTv && Build.VERSION.SDK_INT >= 26) TvWatchNext(context) else null

    override fun run(effect: DeviceEffect) {
        activityEffects?.invoke(effect)
    }

    override fun log(line: String) {
        Log.w("TelePlay", line)
    }

    override fun discover(): Flow<String> = discoverNodes(context.getSystemService(NsdManager::class.java), context.getSystemService(WifiManager::class.java))

    override fun homeNetwork(): HomeNetwork? = findHomeNetwork(context.getSystemService(ConnectivityManager::class.java))
}

private val televisionFeatures = listOf(PackageManager.FEATURE_LEANBACK, "android.hardware.hdmi.cec", "amazon.hardware.fire_tv")

/** Many boxes do not report the television mode. They even claim the feature of a touch screen, so only the configuration tells that there is none. */
private fun isTelevision(context: Context): Boolean {
    val configuration = context.resources.configuration
    fun has(feature: String) = context.packageManager.hasSystemFeature(feature)
    return configuration.uiMode and Configuration.UI_MODE_TYPE_MASK == Configuration.UI_MODE_TYPE_TELEVISION ||
        televisionFeatures.any(::has) ||
        (configuration.touchscreen == Configuration.TOUCHSCREEN_NOTOUCH && !has("android.hardware.type.pc"))
}

/** Reports whether the device has a default network, with or without the internet, and whether that is free of charge like Wi-Fi. */
internal fun watchNetwork(context: Context, send: (Event) -> Unit) {
    val manager = context.getSystemService(ConnectivityManager::class.java)
    val followsDefault = Build.VERSION.SDK_INT >= 24
    fun report() = send(networkState(context))
    val callback = object : ConnectivityManager.NetworkCallback() {
        override fun onAvailable(network: Network) = report()

        override fun onCapabilitiesChanged(network: Network, capabilities: NetworkCapabilities) = report()

        override fun onBlockedStatusChanged(network: Network, blocked: Boolean) = report()

        override fun onLost(network: Network) = if (followsDefault) send(AppEvent.Network(online = false, wifi = false)) else report()
    }
    if (Build.VERSION.SDK_INT >= 24) {
        manager.registerDefaultNetworkCallback(callback)
    } else {
        manager.registerNetworkCallback(NetworkRequest.Builder().build(), callback)
    }
    report()
}

internal fun networkState(context: Context): AppEvent.Network = context.getSystemService(ConnectivityManager::class.java).run {
    AppEvent.Network(online = activeNetwork != null, wifi = !isActiveNetworkMetered)
}
