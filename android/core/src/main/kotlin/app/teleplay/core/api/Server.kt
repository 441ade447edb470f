package app.teleplay.core.api

import app.teleplay.core.Clock
import app.teleplay.core.text.inEnglish
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.withContext
import kotlinx.serialization.json.JsonObject
import okhttp3.Headers
import okhttp3.HttpUrl.Companion.toHttpUrl
import okhttp3.MediaType.Companion.toMediaType
import okhttp3.Request
import okhttp3.RequestBody.Companion.toRequestBody
import okhttp3.Response
import java.util.UUID
import kotlin.math.abs

/** A request to the API. */
data class Call(
    val method: String,
    val path: String,
    val query: Map<String, Any?> = emptyMap(),
    val body: JsonObject? = null,
    /** Whether two nodes may run the request at the same time. */
    val repeatable: Boolean = method == "GET",
    val timeoutMs: Long = 15_000,
) {
    internal fun toRequest(node: String, token: String?): Request.Builder {
        val url = (node + path).toHttpUrl().newBuilder()
        query.forEach { (name, value) -> if (value != null) url.addQueryParameter(name, value.toString()) }
        val content = if (method == "GET") null else (body?.toString() ?: "{}").toRequestBody("application/json".toMediaType())
        return Request.Builder().url(url.build()).method(method, content).apply { if (token != null) header("Authorization", "Bearer $token") }
    }
}

/** The API of a server, on whichever node responds. */
class Server(val http: Http, val nodes: Nodes, private val clock: Clock = Clock(System::currentTimeMillis)) {
    /** By how much the server's clock is ahead of this device's. It is null until a node has responded. */
    @Volatile
    var aheadMs: Long? = null
        private set

    /** A response that a proxy may have cached tells an old time. */
    private fun noteTime(response: Response) {
        val date = response.headers.getDate("date")?.takeIf { response.cacheControl.maxAgeSeconds <= 0 } ?: return
        aheadMs = (date.time - clock.now()).takeIf { abs(it) > RIGHT_CLOCK_MS } ?: 0
    }

    /** Returns the body of the response. */
    suspend fun send(call: Call, token: String? = null): ByteArray = bodyAndHeaders(call, token).first

    internal suspend fun bodyAndHeaders(call: Call, token: String?): Pair<ByteArray, Headers> {
        val key = UUID.randomUUID().toString() // the server runs a change once, even if it is sent again through another node
        return nodes.firstResponse(call.repeatable) { node ->
            val request = call.toRequest(node, token)
            if (!call.repeatable && call.method != "GET" && token != null) request.header("Idempotency-Key", key)
            http.send(request.build(), call.timeoutMs) { response ->
                noteTime(response)
                val source = response.body.source()
                if (source.request(MAX_RESPONSE_BYTES)) throw Problem(Problem.Kind.Refused, inEnglish { t("The file is too large to show here.") })
                source.readByteArray() to response.headers
            }
        }
    }
}

private const val MAX_RESPONSE_BYTES = 32L shl 20

/** A clock that is less wrong than this counts as right, because the server tells whole seconds. */
private const val RIGHT_CLOCK_MS = 10_000

/** Decodes a response away from the main thread. */
internal suspend inline fun <reified T> ByteArray.decode(): T = withContext(Dispatchers.Default) {
    decodeOrNull<T>(decodeToString()) ?: throw Problem.notTelePlay()
}
