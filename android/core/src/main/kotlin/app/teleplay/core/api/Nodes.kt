package app.teleplay.core.api

import kotlinx.coroutines.Deferred
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.async
import kotlinx.coroutines.cancelChildren
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.selects.onTimeout
import kotlinx.coroutines.selects.select
import okhttp3.HttpUrl
import okhttp3.HttpUrl.Companion.toHttpUrlOrNull

/** A node that is silent for this long gets a competitor: the next node is asked too, and the first response counts. */
const val SILENCE_MS = 700L

/** The nodes of one server, each as an origin like `http://192.168.1.5:8000`. A node that has failed is asked last until it responds again. */
class Nodes(origins: List<String>) {
    private var known = origins.distinct()
    private val failed = LinkedHashSet<String>()
    private val onlyHttps = origins.all { it.startsWith("https:") }

    /** All nodes, the best one first. Those in [preferred] come before the others, unless they have failed. */
    @Synchronized
    fun order(preferred: List<String> = emptyList()): List<String> = (usable(preferred) + known).distinct().sortedBy { failed.indexOf(it) }

    @Synchronized
    fun isNew(origin: String): Boolean = (usable(listOf(origin)) - known.toSet()).isNotEmpty()

    /** Replaces all nodes but the first, which the user has chosen. Returns the new list. */
    @Synchronized
    fun replace(origins: List<String>): List<String> {
        val working = order().first()
        known = (known.take(1) + working + usable(origins)).distinct()
        return known
    }

    @Synchronized
    fun markFailed(node: String) {
        failed -= node
        failed += node
    }

    @Synchronized
    fun markWorking(node: String) {
        failed -= node
    }

    /** A server that was set up with HTTPS never gets a token over plain HTTP. */
    private fun usable(urls: List<String>) = urls.mapNotNull(::originOf).filter { !onlyHttps || it.startsWith("https:") }

    /**
     * Returns the first result of [ask]. The next node is asked when one is unavailable. If [repeatable], it is also asked while one is silent.
     */
    @OptIn(ExperimentalCoroutinesApi::class)
    suspend fun <T> firstResponse(repeatable: Boolean, preferred: List<String> = emptyList(), ask: suspend (String) -> T): T = coroutineScope {
        val waiting = ArrayDeque(order(preferred))
        val running = LinkedHashMap<String, Deferred<Result<T>>>()
        var problem = Problem.unreachable()
        while (waiting.isNotEmpty() || running.isNotEmpty()) {
            waiting.removeFirstOrNull()?.let { node -> running[node] = async { runCatching { ask(node) } } }
            val (node, result) = select<Pair<String, Result<T>>?> {
                running.forEach { (node, request) -> request.onAwait { node to it } }
                if (repeatable && waiting.isNotEmpty()) onTimeout(SILENCE_MS) { null }
            } ?: continue
            val failure = result.exceptionOrNull()
            if (failure is Problem && failure.kind == Problem.Kind.Unavailable) {
                if (problem.code.isEmpty()) problem = failure
                running -= node
                markFailed(node)
                continue
            }
            running.keys.takeWhile { it != node }.forEach(::markFailed)
            markWorking(node)
            coroutineContext.cancelChildren()
            return@coroutineScope result.getOrThrow()
        }
        throw problem
    }
}

/** Returns the scheme, host and port of a URL, or null if it is no HTTP URL. */
fun originOf(url: String): String? = url.toHttpUrlOrNull()?.let {
    HttpUrl.Builder().scheme(it.scheme).host(it.host).port(it.port).build().toString().removeSuffix("/")
}
