package app.teleplay.core.api

import app.teleplay.core.logFailure
import app.teleplay.core.text.inEnglish
import app.teleplay.core.text.t
import kotlinx.coroutines.CoroutineDispatcher
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import okhttp3.Dns
import okhttp3.OkHttpClient
import okhttp3.Protocol
import okhttp3.Request
import okhttp3.Response
import java.io.IOException
import java.net.Inet4Address
import java.net.InetAddress
import java.net.Proxy
import java.net.UnknownHostException
import java.util.concurrent.TimeUnit
import javax.net.ssl.SSLHandshakeException
import javax.net.ssl.SSLPeerUnverifiedException

/**
 * Sends requests. Android must allow plain HTTP for all hosts or for none, so this class refuses it outside the home network.
 * It uses HTTP/1.1, because parallel ranges need connections of their own. It asks [home] for each new connection.
 */
class Http(dns: Dns = Dns.SYSTEM, private val io: CoroutineDispatcher = Dispatchers.IO, private val home: () -> HomeNetwork? = { null }) {
    private val names = HomeDns(dns, home)
    private val secure by lazy {
        OkHttpClient.Builder()
            .protocols(listOf(Protocol.HTTP_1_1))
            .followRedirects(false)
            .connectTimeout(5, TimeUnit.SECONDS)
            .readTimeout(45, TimeUnit.SECONDS) // a node waits about 30 seconds for Telegram, and may then have to convert the bytes
            .dns(names)
            .socketFactory(HomeSockets(home))
            .build()
    }
    private val plain by lazy {
        secure.newBuilder().proxy(Proxy.NO_PROXY).dns { host -> names.lookup(host).filter(::isLocal).ifEmpty { throw PublicHost() } }.build()
    }

    private class PublicHost : UnknownHostException()

    /** Sends [request] and lets [read] use a successful response on a thread that may block. Each failure is a [Problem]. */
    suspend fun <T> send(request: Request, timeoutMs: Long = 0, read: suspend (Response) -> T): T = withContext(io) {
        val call = (if (request.isHttps) secure else plain).newCall(request)
        call.timeout().timeout(timeoutMs, TimeUnit.MILLISECONDS)
        var finished = false
        val canceller = launch(Dispatchers.Unconfined, CoroutineStart.UNDISPATCHED) {
            try {
                awaitCancellation()
            } finally {
                if (!finished) call.cancel()
            }
        }
        try {
            val host = request.url.host
            if (!request.isHttps && isNumeric(host) && !isLocal(InetAddress.getByName(host))) throw PublicHost()
            call.execute().use { if (it.isSuccessful) read(it) else throw Problem.of(it) }
        } catch (e: IOException) {
            ensureActive()
            val isNormal = e is Problem && e.kind != Problem.Kind.Unavailable
            if (!isNormal) logFailure("${request.method} ${request.url.host}:${request.url.port}${request.url.encodedPath} has failed", e)
            throw explain(e)
        } finally {
            finished = true
            canceller.cancel()
        }
    }

    private fun explain(e: IOException): Problem = when (e) {
        is Problem -> e

        is PublicHost -> Problem(Problem.Kind.Unavailable, inEnglish { t("Outside the home network the app needs an address with https://.") }, "plain_http")

        is SSLPeerUnverifiedException, is SSLHandshakeException ->
            Problem(Problem.Kind.Unavailable, notTrusted)

        else -> Problem.unreachable()
    }

    /** OkHttp does not look up such a host. */
    private fun isNumeric(host: String) = ':' in host || host.all { it.isDigit() || it == '.' }
}

private val notTrusted = inEnglish {
    t(
        "This device does not trust the server's certificate. Check the address and the device's date. " +
            "If your own certificate authority has issued it, install the authority's certificate in the device's settings.",
    )
}

/** Whether an address is in a private network. That includes 100.64.0.0/10, which VPNs such as Tailscale use. */
internal fun isLocal(address: InetAddress): Boolean {
    val (first, second) = address.address.map { it.toInt() and 0xff }
    val private = if (address is Inet4Address) first == 100 && second in 64..127 else first in 0xfc..0xfd
    return private || address.isSiteLocalAddress || address.isLoopbackAddress || address.isLinkLocalAddress
}
