package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.Query
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Account
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SubtitleStyle

data object SettingsScreen : Screen {
    override fun furtherQueries(state: AppState) = listOfNotNull(Query.NfoMarks.takeIf { state.hasLists && state.canChange })

    override fun page(state: AppState): Page {
        val now = state.preferences
        fun switch(title: String, value: Boolean, changed: Preferences) = Item(title, AppEvent.SetPreferences(changed), detail = onOff(value))
        fun limitName(gb: Int) = if (gb == 0) "No limit" else "$gb GB"
        val settings = state.history.settings
        val playing = subtitleSettings(now) + listOfNotNull(
            Item("Play the next episode", setAutoplay(state), detail = onOff(state.autoplay)),
            settings?.skipIntros?.let { Item("Skip intros automatically", AppEvent.Run(ServerEffect.ChangeSettings(skipIntros = !it)), detail = onOff(it)) },
            switch("Match the film's frame rate", now.matchFrameRate, now.copy(matchFrameRate = !now.matchFrameRate)).takeIf { state.isTv },
            switch("Pass surround sound to the receiver", now.passthrough, now.copy(passthrough = !now.passthrough)).takeIf { state.isTv },
        )
        val downloads = listOf(
            switch("Only on Wi-Fi", now.wifiOnly, now.copy(wifiOnly = !now.wifiOnly)),
            setting("Space for downloads", listOf(5, 10, 20, 50, 100, 0), now.downloadLimitGb, ::limitName) { now.copy(downloadLimitGb = it) },
        )
        val isAdult = state.account?.isChild == false
        val device = listOfNotNull(
            switch("Ask who is watching", now.shared, now.copy(shared = !now.shared)).takeIf { !state.isTv && state.switchProfile() != null },
            setting("Layout", listOf(true, false), state.isTv, { if (it) "Television" else "Phone or tablet" }) { now.copy(television = it) },
            state.account?.let { Item("Install on another device", AppEvent.Open(installSteps(it)), detail = appAddress(it)) },
        )
        val update = state.account?.takeIf { isAdult }?.let { account ->
            state.newerApp?.let { Item("Update the app", AppEvent.Open(updateSteps(account, state.isTv)), icon = Icon.Download, detail = it) }
        }
        val rows = listOfNotNull(
            state.tabs(Icon.Settings),
            listOfNotNull(state.switchProfile(), update).takeIf { it.isNotEmpty() }?.let { PageRow("first", RowStyle.Menu, it) },
            PageRow("playing", RowStyle.Menu, playing, "Playing"),
            PageRow("downloads", RowStyle.Menu, downloads, "Downloads").takeUnless { state.isTv },
            PageRow("device", RowStyle.Menu, device, "This device").takeIf { isAdult },
            PageRow("account", RowStyle.Menu, accountItems(state), "Account"),
        )
        return Page("Settings", rows, state.account?.let { "${it.shownName} at ${it.server.origin}" })
    }
}

private fun setAutoplay(state: AppState) = when (state.history.settings?.canChangeAutoplay) {
    false -> AppEvent.Notify("An adult can change this in the web app, in this profile's settings.")
    else -> AccountEvent.SetAutoplay(!state.autoplay)
}

private fun accountItems(state: AppState): List<Item> {
    val lost = when {
        state.account?.profiles.orEmpty().isNotEmpty() && !state.isTv -> "This also deletes the downloads of all profiles from this device."
        state.downloads.isNotEmpty() -> "This also deletes ${countOf(state.downloads.size, "download")} from this device."
        else -> null
    }
    return listOfNotNull(
        state.content(Query.NfoMarks)?.total?.takeIf { it > 0 }?.let(::nfoMarksItem),
        Item("Switch or add a person", AppEvent.Open(AccountsDialog)),
        Item("Log out", AppEvent.Open(Question("Log out?", lost, "Log out", ProfileEvent.WithPin(AccountEvent.LogOut)))),
        Item("About", AppEvent.Run(ShowAbout)),
    )
}

private fun nfoMarksItem(count: Int): Item {
    val title = "Take over watched marks from NFO files"
    val text = "NFO files from Kodi or Jellyfin mark ${countOf(count, "video")} as watched. Only you get these marks, and your progress in TelePlay stays."
    return Item(title, AppEvent.Open(Question(title, text, "Take over ${countOf(count, "mark")}", change(Change.TakeOverNfoMarks))), detail = "$count")
}

private fun appAddress(account: Account) = "${account.server.origin}/app"

private fun installSteps(account: Account) =
    Information("Install on another device", "Open ${appAddress(account)} in the browser of a phone, or in the app Downloader on a television.")

private fun updateSteps(account: Account, isTv: Boolean): Dialog {
    val address = appAddress(account)
    val stays = "Your logins and downloads stay."
    if (isTv) return Information("Update the app", "Open the app Downloader, type $address, and choose Install. $stays")
    val open = AppEvent.Run(DeviceEffect.OpenLink(address, otherwise = "This device has no browser. Download the app from $address elsewhere."))
    return Question(
        "Update the app",
        "The browser opens $address. Download the file, open it, and choose Update. $stays",
        "Open the browser",
        open,
        risky = false,
    )
}

internal fun subtitleSettings(now: Preferences) = listOf(
    setting("Subtitle size", listOf(70, 85, 100, 125, 150, 180), now.subtitlePercent, { "$it %" }) { now.copy(subtitlePercent = it) },
    setting("Subtitle style", SubtitleStyle.entries, now.subtitleStyle, { it.title }) { now.copy(subtitleStyle = it) },
)

private fun <T> setting(title: String, values: List<T>, current: T, name: (T) -> String, change: (T) -> Preferences): Item {
    val choices = values.map { Item(name(it), AppEvent.SetPreferences(change(it)), selected = it == current) }
    return Item(title, AppEvent.Open(Choice(title, choices)), detail = name(current))
}
