package app.teleplay.core.api

import okhttp3.Dns
import java.net.InetAddress
import java.net.InetSocketAddress
import java.net.Socket
import java.net.SocketAddress
import java.util.concurrent.Callable
import java.util.concurrent.FutureTask
import java.util.concurrent.TimeUnit
import javax.net.SocketFactory
import kotlin.concurrent.thread

/** Wi-Fi or Ethernet that the system passes over for mobile data, as it does while the home's internet is down. The methods may block. */
interface HomeNetwork {
    /** Asks this network's name server. */
    fun lookup(host: String): List<InetAddress>

    /** Makes a socket that is not connected yet use this network. */
    fun bind(socket: Socket)
}

/** Adds the private addresses that the home network has for a name. They come last, because a hotel's login page answers for every name. */
internal class HomeDns(private val system: Dns, private val home: () -> HomeNetwork?) : Dns {
    override fun lookup(hostname: String): List<InetAddress> {
        val network = home() ?: return system.lookup(hostname)
        val atHome = FutureTask(Callable { network.lookup(hostname) })
        thread(isDaemon = true) { atHome.run() }
        val found = runCatching { system.lookup(hostname) }
        val local = runCatching { atHome.get(HOME_DNS_MS, TimeUnit.MILLISECONDS) }.getOrNull().orEmpty().filter(::isLocal)
        return if (local.isEmpty()) found.getOrThrow() else (found.getOrNull().orEmpty() + local).distinct()
    }
}

/** A router without the internet answers for its own names at once, and may never answer for others. */
private const val HOME_DNS_MS = 1_500L

/** Its sockets reach private addresses through the home network, and all others through the default one. OkHttp asks only for unconnected ones. */
internal class HomeSockets(private val home: () -> HomeNetwork?) : SocketFactory() {
    fun networkFor(address: InetAddress?): HomeNetwork? = if (address != null && isLocal(address)) home() else null

    override fun createSocket(): Socket = object : Socket() {
        override fun connect(endpoint: SocketAddress?, timeout: Int) {
            networkFor((endpoint as? InetSocketAddress)?.address)?.bind(this)
            super.connect(endpoint, timeout)
        }
    }

    override fun createSocket(host: String?, port: Int): Socket = throw UnsupportedOperationException()

    override fun createSocket(host: InetAddress?, port: Int): Socket = throw UnsupportedOperationException()

    override fun createSocket(host: String?, port: Int, from: InetAddress?, fromPort: Int): Socket = throw UnsupportedOperationException()

    override fun createSocket(host: InetAddress?, port: Int, from: InetAddress?, fromPort: Int): Socket = throw UnsupportedOperationException()
}
