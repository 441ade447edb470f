package app.teleplay.android

import android.net.ConnectivityManager
import android.net.Network
import android.net.NetworkCapabilities
import app.teleplay.core.api.HomeNetwork
import java.net.InetAddress
import java.net.Socket

/** Returns Wi-Fi or Ethernet while the default network is mobile data. A VPN keeps its traffic, because it may be the way home. */
@Suppress("DEPRECATION") // a callback would report the networks only after the first request
internal fun findHomeNetwork(manager: ConnectivityManager): HomeNetwork? {
    val active = manager.activeNetwork?.let { manager.getNetworkCapabilities(it) } ?: return null
    if (active.hasTransport(NetworkCapabilities.TRANSPORT_VPN) || !active.hasTransport(NetworkCapabilities.TRANSPORT_CELLULAR)) return null
    return manager.allNetworks.firstOrNull { manager.getNetworkCapabilities(it)?.let(::isHome) == true }?.let(::AndroidHomeNetwork)
}

/** A router's network has the capability INTERNET also while its line is down. A direct link to a car or a camera lacks it. */
private fun isHome(network: NetworkCapabilities): Boolean {
    val isLocal = network.hasTransport(NetworkCapabilities.TRANSPORT_WIFI) || network.hasTransport(NetworkCapabilities.TRANSPORT_ETHERNET)
    return isLocal && !network.hasTransport(NetworkCapabilities.TRANSPORT_VPN) && network.hasCapability(NetworkCapabilities.NET_CAPABILITY_INTERNET)
}

private class AndroidHomeNetwork(private val network: Network) : HomeNetwork {
    override fun lookup(host: String): List<InetAddress> = network.getAllByName(host).toList()

    override fun bind(socket: Socket) = network.bindSocket(socket)
}
