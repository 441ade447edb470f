package app.teleplay.core.screen

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.shownLabel
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.text.t
import app.teleplay.core.text.translated

data object DownloadsScreen : Screen {
    override fun page(state: AppState): Page {
        val (done, unfinished) = state.downloads.partition { it.state == DownloadState.Done }
        val rows = listOf(
            PageRow("unfinished", RowStyle.Menu, unfinished.map { line(state, it) }),
            state.grid("done", done.map { state.fileCard(it.file).copy(menu = menu(it)) }),
        )
        val empty = message(t("No downloads yet"), t("Choose Download in the menu of a film to watch it without a network."))
        val text = t("{size} on this device", "size" to formatSize(state.downloads.sumOf { it.stored })).takeIf { state.downloads.isNotEmpty() }
        return Page(t("Downloads"), listOf(state.tabs(Icon.Download)) + state.rowsOrMessage(emptyList(), empty, rows), text)
    }

    internal fun line(state: AppState, download: Download): Item {
        val (stored, size) = formatSize(download.stored) to formatSize(download.file.fileSize)
        val waiting = if (state.preferences.wifiOnly) t("Waiting for Wi-Fi") else t("Waiting for a network")
        val status = when {
            download.state == DownloadState.Paused -> t("Paused at {done} of {size}", "done" to stored, "size" to size)
            download.state == DownloadState.Queued && !state.downloadsAllowed -> waiting
            else -> download.problem?.let { translated(it, download.problemText) } ?: t("{done} of {size}", "done" to stored, "size" to size)
        }
        val icon = if (download.state == DownloadState.Queued) Icon.Download else Icon.Pause
        val progress = download.stored.toFloat() / download.file.fileSize.coerceAtLeast(1)
        val menu = menu(download)
        return Item(download.file.shownLabel, AppEvent.Open(menu), "file ${download.file.id}", icon, status, progress = progress, menu = menu)
    }

    private fun menu(download: Download): Dialog {
        val file = download.file
        val first = when (download.state) {
            DownloadState.Queued -> Item(t("Pause"), AppEvent.Run(ServerEffect.PauseDownload(file.id)), "pause")
            DownloadState.Paused, DownloadState.Failed -> Item(t("Continue"), startDownloads(listOf(file)), "continue")
            DownloadState.Done -> Item(t("Open in another app"), AppEvent.Run(ServerEffect.OpenElsewhere(file, file.startAt * 1_000L)), "open-app")
        }
        return Choice(file.shownLabel, listOf(first, Item(t("Remove from this device"), AppEvent.Run(ServerEffect.RemoveDownload(file.id)), "remove-device")))
    }
}

internal fun soundWarning(silent: MediaFile, files: List<MediaFile>) = Question(
    silent.shownLabel,
    t("This device cannot decode the film's sound. Without a connection to the server, you will need another player for it, such as VLC."),
    t("Download"),
    AppEvent.Run(ServerEffect.StartDownloads(files, warned = true)),
)
