package app.teleplay.core.api

import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.table
import app.teleplay.core.testing.test
import okhttp3.Dns
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import java.net.InetAddress
import java.net.Socket
import java.net.UnknownHostException
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.CountDownLatch

class HomeNetworkTest {
    private class Wifi(private val answer: () -> List<InetAddress>) : HomeNetwork {
        /** Whether each socket was connected when it was bound. */
        val bound = CopyOnWriteArrayList<Boolean>()

        override fun lookup(host: String) = answer()

        override fun bind(socket: Socket) {
            bound += socket.isConnected
        }
    }

    private fun addresses(text: String): List<InetAddress> = if (text == "unknown") throw UnknownHostException() else listOf(InetAddress.getByName(text))

    @Test
    fun `a node at home is reached through Wi-Fi, by its address and by its name`() = test {
        FakeNode(ByteArray(1)).use { node ->
            node.respond = { 200 to """{"username":"bot"}""" }
            for (origin in listOf(node.origin, node.origin.replace("127.0.0.1", "nas.test"))) {
                val wifi = Wifi { addresses("127.0.0.1") }
                val http = Http(Dns { addresses("unknown") }, home = { wifi })
                assertEquals(ServerAddress(origin, "bot"), findServer(http, origin))
                assertEquals(listOf(false), wifi.bound.toList())
            }
        }
    }

    @TestFactory
    fun `only a private address is reached through Wi-Fi`() = table(
        "192.168.1.20" to true,
        "fd00::5" to true,
        "203.0.113.7" to false,
    ) { address, atHome ->
        val wifi = Wifi { emptyList() }
        assertEquals(atHome, HomeSockets { wifi }.networkFor(InetAddress.getByName(address)) != null)
    }

    @TestFactory
    fun `the addresses of a name, by the answers of mobile data and of Wi-Fi`() = table(
        "unknown 192.168.1.20" to "192.168.1.20",
        "192.168.1.20 unknown" to "192.168.1.20",
        "192.168.1.20 192.168.1.20" to "192.168.1.20",
        "203.0.113.7 192.168.1.20" to "203.0.113.7 192.168.1.20",
        "203.0.113.7 203.0.113.8" to "203.0.113.7",
        "203.0.113.7 silent" to "203.0.113.7",
        "unknown unknown" to "UnknownHostException",
    ) { answers, expected ->
        val (mobile, atHome) = answers.split(' ')
        val ended = CountDownLatch(1)
        val wifi = Wifi {
            if (atHome == "silent") ended.await()
            addresses(atHome.replace("silent", "unknown"))
        }
        val found = runCatching { HomeDns(Dns { addresses(mobile) }) { wifi }.lookup("nas.test") }
        ended.countDown()
        assertEquals(expected, found.fold({ all -> all.joinToString(" ") { "$it".substringAfter('/') } }, { it.javaClass.simpleName }))
    }
}
