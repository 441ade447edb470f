package app.teleplay.core.testing

import app.teleplay.core.api.Filter
import app.teleplay.core.api.Http
import app.teleplay.core.api.Library
import app.teleplay.core.api.Login
import app.teleplay.core.api.LoginCode
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Query
import app.teleplay.core.api.Server
import app.teleplay.core.api.Session
import app.teleplay.core.api.findServer
import app.teleplay.core.api.json
import app.teleplay.core.stream.ByteSource
import app.teleplay.core.stream.PIECE_BYTES
import kotlinx.coroutines.flow.last
import kotlinx.coroutines.flow.onEach
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.jsonArray
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import kotlinx.serialization.json.put
import kotlinx.serialization.json.putJsonObject
import okhttp3.MediaType.Companion.toMediaType
import okhttp3.Request
import okhttp3.RequestBody.Companion.toRequestBody
import java.io.Closeable
import java.io.File
import java.net.ServerSocket
import java.util.UUID
import java.util.concurrent.ConcurrentLinkedQueue
import kotlin.io.path.createTempDirectory
import kotlin.random.Random

/** The real program, `teleplay demo`, with the user who talks to its bot. `make build` builds it. With `ffmpeg`, it first tries its encoder for seconds. */
class Demo(nodes: Int = 1, library: String = "../../cmd/teleplay/internal/demo/sample/Pictures", ffmpeg: Boolean = false) : Closeable {
    private val data = createTempDirectory("teleplay-android").toFile()
    private val process = ProcessBuilder(
        File("../../bin/teleplay").path,
        "demo",
        "--json",
        "--no-limits",
        "--library=$library",
        "--data=$data/demo",
        "--nodes=$nodes",
        "--listen=127.0.0.1:${reservePorts()}",
        "--control=127.0.0.1:${reservePorts()}",
    ).redirectError(File(data, "log")).apply { if (!ffmpeg) environment()["FFMPEG_PATH"] = "off" }.start()
    private val ready = json.parseToJsonElement(process.inputReader().readLine() ?: error("the demo has ended: ${File(data, "log").readText()}")).jsonObject
    private val chat = "${ready.text("control_url")}/users/${ready.text("user")}/chats/${ready.text("bot")}"
    private val http = Http()

    val origin = ready.text("url").removeSuffix("/")

    /** The process of each node, by its origin. */
    val pids = ready.getValue("nodes").jsonArray.associate { it.text("url").removeSuffix("/") to it.text("pid") }

    private suspend fun control(path: String, body: JsonObject? = null): JsonObject {
        val request = Request.Builder().url(chat + path).apply { if (body != null) post(body.toString().toRequestBody("application/json".toMediaType())) }
        return http.send(request.build()) { json.parseToJsonElement(it.body.string()).jsonObject }
    }

    /** Sends a message to the bot, and returns the id of its reply. */
    private suspend fun say(message: JsonObject): Int {
        var news = control("/messages", message)
        val sent = news.getValue("messages").jsonArray.first().text("id").toInt()
        while (true) {
            news = control("?wait=10s&after_rev=${news.text("rev")}")
            return news.getValue("messages").jsonArray.map { it.text("id").toInt() }.find { it > sent } ?: continue
        }
    }

    private fun store(bytes: ByteArray) = File(data, UUID.randomUUID().toString()).apply { writeBytes(bytes) }.path

    suspend fun sendFile(name: String, bytes: ByteArray, kind: String = "document", seconds: Int = 0, thumbnail: ByteArray? = null) {
        say(
            buildJsonObject {
                putJsonObject("media") {
                    put("kind", kind)
                    put("file_name", name)
                    if (seconds > 0) put("duration", seconds)
                    if (thumbnail != null) putJsonObject("thumb") { put("path", store(thumbnail)) }
                    putJsonObject("source") { put("path", store(bytes)) }
                }
            },
        )
    }

    /** Opens the link of the QR code, and taps the number. Returns the time of the tap. */
    suspend fun confirm(code: LoginCode): Long {
        val question = say(buildJsonObject { put("text", "/start " + checkNotNull(code.link).substringAfter("start=")) })
        val press = buildJsonObject {
            put("message_id", question)
            put("text", code.match)
        }
        return realClock.now().also { control("/press", press) }
    }

    suspend fun logIn(at: String = origin): Session {
        val server = Server(http, Nodes(listOf(at)))
        val last = Login({ server.send(it) }, "Test", realClock).steps().onEach { if (it is LoginStep.Waiting) confirm(it.code) }.last()
        return Session(server, findServer(http, at).bot, (last as LoginStep.Done).tokens, {}, {})
    }

    /** How often the bots have asked Telegram for a part of a file, or for a post. */
    suspend fun telegramReads(): Int = http.send(Request.Builder().url("${ready.text("control_url")}/calls").build()) { response ->
        val calls = json.parseToJsonElement(response.body.string()).jsonObject.getValue("calls").jsonArray
        calls.count { it.text("method") in setOf("upload.getFile", "channels.getMessages") }
    }

    fun signal(node: String, signal: String) = check(ProcessBuilder("sh", "-c", "kill -$signal ${pids.getValue(node)}").start().waitFor() == 0)

    override fun close() {
        val nodes = process.descendants().toList()
        process.destroyForcibly().waitFor()
        nodes.forEach { it.destroyForcibly() }
        data.deleteRecursively()
    }
}

private fun JsonElement.text(name: String) = jsonObject.getValue(name).jsonPrimitive.content

private const val PORT_BLOCK = 8
private val portLocks = ConcurrentLinkedQueue<ServerSocket>()

/** Reserves seven consecutive ports until this process ends, as the Go package freeport does, and returns the first. */
private fun reservePorts(): Int = generateSequence { 20_000 + Random.nextInt(1500) * PORT_BLOCK }.first { block ->
    runCatching {
        portLocks += ServerSocket(block)
        for (port in block + 1 until block + PORT_BLOCK) ServerSocket(port).close()
    }.isSuccess
} + 1

suspend fun Library.find(name: String): MediaFile = load(Query.Search(name, Filter.All)).files.first { it.fileName.startsWith(name) }

/** Reads to the end, and calls [onProgress] with the number of bytes so far. */
fun ByteSource.readAll(from: Long = 0, onProgress: (Int) -> Unit = {}): ByteArray = use {
    val bytes = ByteArray(open(from).toInt())
    var filled = 0
    while (filled < bytes.size) {
        filled += read(bytes, filled, minOf(PIECE_BYTES, bytes.size - filled))
        onProgress(filled)
    }
    check(read(ByteArray(1), 0, 1) == -1)
    bytes
}
