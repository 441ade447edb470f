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
import kotlin.time.Instant

/** Collects the facts for an [AboutScreen], and opens it. */
data object ShowAbout : Effect

/** What a report of a fault needs. [error] is the last one since the start of the app. */
data class AboutScreen(val version: String?, val device: String, val decoders: Decoders, val error: Incident?, val crash: Incident?) : Screen {
    override fun page(state: AppState): Page {
        fun line(title: String, text: String) = Item(title, AppEvent.Tick, detail = text)
        fun names(types: Set<String>, kind: String) =
            types.filter { it.startsWith(kind) }.map { it.removePrefix(kind) }.sorted().joinToString().ifEmpty { "None" }
        fun describe(incident: Incident?) = incident?.let { "${Instant.fromEpochSeconds(it.at / 1_000)} ${it.text}" } ?: "None"
        val items = listOf(
            line("Version", version ?: "Unknown"),
            line("Device", device),
            line("Last error", describe(error)),
            line("Last crash", describe(crash)),
            line("Video decoders", names(decoders.decoded, "video/")),
            line("Video decoders with 10 bits", names(decoders.decodedWith10Bits, "video/")),
            line("Sound decoders", names(decoders.decoded, "audio/")),
            line("Sound for the receiver", names(decoders.passedOn, "audio/")),
            line("Licences", "TelePlay has the MIT licence. It uses AndroidX, Media3, Kotlin, OkHttp, Guava and ZXing under the Apache licence 2.0."),
            line("Plots and artwork", "They may come from TVmaze (tvmaze.com, licence CC BY-SA) or TMDB. $TMDB_NOTICE"),
        )
        return Page("About TelePlay", listOf(PageRow("about", RowStyle.Menu, items)))
    }
}
