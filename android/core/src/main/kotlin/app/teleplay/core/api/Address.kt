package app.teleplay.core.api

import app.teleplay.core.text.inEnglish
import kotlinx.serialization.Serializable
import java.text.Normalizer

/** A server that has responded. The name of its bot identifies it, because it may have several addresses. */
@Serializable
data class ServerAddress(val origin: String, val bot: String) {
    val botHandle: String get() = "@$bot"
}

@Serializable
private class BotInfo(val username: String)

/** Returns the origins that a typed or pasted address may mean, the safest first. */
internal fun possibleOrigins(typed: String): List<String> {
    val text = Normalizer.normalize(typed, Normalizer.Form.NFKC)
        .filterNot { it.isWhitespace() || it.category == CharCategory.FORMAT }
        .trim('"', '\'', '<', '>', '“', '”', '.')
    val address = text.substringAfter("://").substringBefore('/').replace(',', '.')
    val host = if (address.count { it == ':' } > 1 && '[' !in address) "[$address]" else address
    val plain = listOf("http://$host:$DEFAULT_PORT", "http://$host")
    return when (text.substringBefore("://", "").lowercase()) {
        "" -> listOf("https://$host") + plain
        "https" -> listOf("https://$host")
        "http" -> plain.reversed()
        else -> emptyList()
    }.mapNotNull(::originOf).distinct()
}

private const val DEFAULT_PORT = 8000

/** Returns the name of the server's bot. Everybody may ask for it. */
internal suspend fun Server.botName(): String = send(Call("GET", "/api/auth/bot/info", timeoutMs = 6_000)).decode<BotInfo>().username

/** Finds the server at a typed address. */
suspend fun findServer(http: Http, typed: String): ServerAddress {
    val origins = possibleOrigins(typed)
    if (origins.isEmpty()) throw Problem(Problem.Kind.Refused, inEnglish { t("This is not an address. Type one like 192.168.1.5 or films.example.org.") })
    var problem = Problem.unreachable()
    // The origins are tried in turn, so that plain HTTP never wins against a slow HTTPS.
    for (origin in origins) {
        try {
            return ServerAddress(origin, Server(http, Nodes(listOf(origin))).botName())
        } catch (e: Problem) {
            val explainsMore = origins.size == 1 || e.code !in setOf("", "plain_http")
            if (explainsMore) problem = e
        }
    }
    throw if (problem.kind == Problem.Kind.Unavailable) problem else Problem.notTelePlay()
}
