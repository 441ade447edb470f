package app.teleplay.core.screen

import app.teleplay.core.api.Content
import app.teleplay.core.api.Query
import app.teleplay.core.api.shownLabel
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.text.plural
import app.teleplay.core.text.t

/** The episodes of a series on a server that is too old for works. */
data class SeriesScreen(val key: String, val name: String) : Screen {
    override fun queries(focus: Focus) = listOf(Query.Episodes(key))

    override fun page(state: AppState): Page {
        val content = state.content(Query.Episodes(key)) ?: Content()
        val series = content.series.firstOrNull()
        val next = series?.next
        fun episodeTitle(label: String) = label.removePrefix("$name · ")
        val unwatched = content.files.filter { !it.completed }
        val buttons = listOfNotNull(
            next?.let {
                val episode = episodeTitle(it.shownLabel)
                val title = if (it.startAt > 0) t("Continue {episode}", "episode" to episode) else t("Play {episode}", "episode" to episode)
                Item(title, PlayerEvent.Play(it, it.startAt * 1_000L), "next", Icon.Play)
            },
            Item(plural(unwatched.size, "Download {count} episode", "Download {count} episodes"), startDownloads(unwatched), "download", Icon.Download)
                .takeIf { !state.isTv && unwatched.isNotEmpty() },
        )
        val seasons = content.files.groupBy { it.season }.map { (season, files) ->
            val title = season?.let(::seasonTitle) ?: t("Episodes")
            val cards = state.fileCards(files).map { it.copy(title = episodeTitle(it.title)) }
            PageRow("season $season", RowStyle.Strip, cards, title, start = files.indexOfFirst { it.id == next?.id }.coerceAtLeast(0))
        }
        val empty = message(t("This series has no episodes"), t("They were deleted or renamed."))
        val rows = state.rowsOrMessage(listOf(Query.Episodes(key)), empty, listOf(PageRow("buttons", RowStyle.Buttons, buttons)) + seasons)
        val text = series?.let { plural(it.episodes, "{number} of {count} episode watched", "{number} of {count} episodes watched", "number" to it.watched) }
        return Page(name, listOf(state.tabs(Icon.Folder)) + rows, text)
    }
}
