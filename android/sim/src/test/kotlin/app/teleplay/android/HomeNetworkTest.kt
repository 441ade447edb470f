package app.teleplay.android

import android.net.ConnectivityManager
import android.net.NetworkCapabilities
import android.net.NetworkCapabilities.TRANSPORT_BLUETOOTH
import android.net.NetworkCapabilities.TRANSPORT_CELLULAR
import android.net.NetworkCapabilities.TRANSPORT_ETHERNET
import android.net.NetworkCapabilities.TRANSPORT_VPN
import android.net.NetworkCapabilities.TRANSPORT_WIFI
import kotlinx.coroutines.cancel
import org.junit.After
import org.junit.Assert.assertFalse
import org.junit.Assert.assertTrue
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.annotation.Config
import org.robolectric.shadow.api.Shadow
import org.robolectric.shadows.ShadowConnectivityManager
import org.robolectric.shadows.ShadowNetworkCapabilities

@RunWith(RobolectricTestRunner::class)
@Config(sdk = [35], application = TestApplication::class)
class HomeNetworkTest {
    private val application = RuntimeEnvironment.getApplication().teleplay

    @After
    fun close() = application.scope.cancel()

    private fun network(vararg transports: Int): NetworkCapabilities = ShadowNetworkCapabilities.newInstance().also { network ->
        val shadow = Shadow.extract<ShadowNetworkCapabilities>(network)
        transports.forEach { shadow.addTransportType(it) }
        shadow.addCapability(NetworkCapabilities.NET_CAPABILITY_INTERNET)
    }

    /** Robolectric's device has two networks. */
    @Suppress("DEPRECATION")
    private fun usesOther(active: NetworkCapabilities, other: NetworkCapabilities): Boolean {
        val manager = checkNotNull(application.getSystemService(ConnectivityManager::class.java))
        val shadow = Shadow.extract<ShadowConnectivityManager>(manager)
        manager.allNetworks.forEach { shadow.setNetworkCapabilities(it, if (it == manager.activeNetwork) active else other) }
        return application.device.homeNetwork() != null
    }

    @Test
    fun `only mobile data without a VPN gives way, and only to Wi-Fi or Ethernet`() {
        assertTrue(usesOther(network(TRANSPORT_CELLULAR), network(TRANSPORT_WIFI)))
        assertTrue(usesOther(network(TRANSPORT_CELLULAR), network(TRANSPORT_ETHERNET)))
        assertFalse(usesOther(network(TRANSPORT_CELLULAR), network(TRANSPORT_BLUETOOTH)))
        assertFalse(usesOther(network(TRANSPORT_CELLULAR), network(TRANSPORT_VPN, TRANSPORT_WIFI)))
        assertFalse(usesOther(network(TRANSPORT_VPN, TRANSPORT_CELLULAR), network(TRANSPORT_WIFI)))
        assertFalse(usesOther(network(TRANSPORT_ETHERNET), network(TRANSPORT_WIFI)))
    }
}
