package app.teleplay.core.screen

import app.teleplay.core.player.Decoders
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Effect
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.store.Incident
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import kotlin.time.Instant

/** Collects the facts for an [AboutScreen], and opens it. */
data object ShowAbout : Effect

/** What a report of a fault needs. [error] is the last one since the start of the app. */
data class AboutScreen(val version: String?, val device: String, val decoders: Decoders, val error: Incident?, val crash: Incident?) : Screen {
    override fun page(state: AppState): Page {
        fun names(types: Set<String>, kind: String) =
            types.filter { it.startsWith(kind) }.map { it.removePrefix(kind) }.sorted().joinToString().ifEmpty { t("None") }
        fun describe(incident: Incident?) = incident?.let { "${Instant.fromEpochSeconds(it.at / 1_000)} ${it.text}" } ?: t("None")
        val lines = listOf(
            t("Version") to (version ?: t("Unknown")),
            t("Device") to device,
            t("Last error") to describe(error),
            t("Last crash") to describe(crash),
            t("Video decoders") to names(decoders.decoded, "video/"),
            t("Video decoders with 10 bits") to names(decoders.decodedWith10Bits, "video/"),
            t("Sound decoders") to names(decoders.decoded, "audio/"),
            t("Sound for the receiver") to names(decoders.passedOn, "audio/"),
            t("Licences") to t("TelePlay has the MIT licence. It uses AndroidX, Media3, Kotlin, OkHttp, Guava and ZXing under the Apache licence 2.0."),
            t("Plots and artwork") to sentences(t("They may come from TVmaze (tvmaze.com, licence CC BY-SA) or TMDB."), TMDB_NOTICE),
        )
        val items = lines.mapIndexed { index, (title, text) -> Item(title, AppEvent.Tick, "$index", detail = text) }
        return Page(t("About TelePlay"), listOf(PageRow("about", RowStyle.Menu, items)))
    }
}
