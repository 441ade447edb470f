package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.Query
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Account
import app.teleplay.core.store.ORIGINAL_QUALITY
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SubtitleStyle
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

data object SettingsScreen : Screen {
    override fun furtherQueries(state: AppState) = listOfNotNull(Query.NfoMarks.takeIf { state.canChange })

    override fun page(state: AppState): Page {
        val now = state.preferences
        fun switch(id: String, title: String, value: Boolean, changed: Preferences) = Item(title, AppEvent.SetPreferences(changed), id, detail = onOff(value))
        fun limitName(gb: Int) = if (gb == 0) t("No limit") else t("{number} GB", "number" to gb)
        fun layoutName(isTv: Boolean) = if (isTv) t("Television") else t("Phone or tablet")
        val settings = state.history.settings
        val playing = subtitleSettings(now) + listOfNotNull(
            Item(t("Play the next episode"), setAutoplay(state), "play-next", detail = onOff(state.autoplay)),
            settings?.skipIntros?.let {
                Item(t("Skip intros automatically"), AppEvent.Run(ServerEffect.ChangeSettings(skipIntros = !it)), "skip-intros", detail = onOff(it))
            },
            setting("quality", t("Quality"), heights, now.quality, ::qualityName) { now.copy(quality = it) },
            setting("mobile", t("Quality on mobile data"), heights, now.mobileQuality, ::qualityName) { now.copy(mobileQuality = it) }.takeIf { !state.isTv },
            switch("rate", t("Match the film's frame rate"), now.matchFrameRate, now.copy(matchFrameRate = !now.matchFrameRate)).takeIf { state.isTv },
            switch("surround", t("Pass surround sound to the receiver"), now.passthrough, now.copy(passthrough = !now.passthrough)).takeIf { state.isTv },
            switch("dolby-vision", t("Use Dolby Vision"), now.dolbyVision, now.copy(dolbyVision = !now.dolbyVision)).takeIf { state.isTv },
        )
        val downloads = listOf(
            switch("wifi", t("Only on Wi-Fi"), now.wifiOnly, now.copy(wifiOnly = !now.wifiOnly)),
            setting("space", t("Space for downloads"), listOf(5, 10, 20, 50, 100, 0), now.downloadLimitGb, ::limitName) { now.copy(downloadLimitGb = it) },
        )
        val isAdult = state.account?.isChild == false
        val device = listOfNotNull(
            switch("ask", t("Ask who is watching"), now.shared, now.copy(shared = !now.shared)).takeIf { !state.isTv && state.switchProfile() != null },
            setting("layout", t("Layout"), listOf(true, false), state.isTv, ::layoutName) { now.copy(television = it) },
            state.account?.let { Item(t("Install on another device"), AppEvent.Open(installSteps(it)), "install-device", detail = appAddress(it)) },
        )
        val update = state.newerApp?.takeIf { isAdult }
            ?.let { Item(t("Update the app"), AppEvent.Run(ServerEffect.UpdateApp), "update-app", Icon.Download, detail = it) }
        val rows = listOfNotNull(
            state.tabs(Icon.Settings),
            PageRow("first", RowStyle.Menu, listOfNotNull(state.switchProfile(), update, state.languageItem())),
            PageRow("playing", RowStyle.Menu, playing, tIn("heading of settings", "Playing")),
            PageRow("downloads", RowStyle.Menu, downloads, t("Downloads")).takeUnless { state.isTv },
            PageRow("device", RowStyle.Menu, device, t("This device")).takeIf { isAdult },
            PageRow("account", RowStyle.Menu, accountItems(state), t("Account")),
        )
        // Translators: who is logged in, and the address of the server.
        val text = state.account?.let { t("{name} at {address}", "name" to it.shownName, "address" to it.server.origin) }
        return Page(t("Settings"), rows, text)
    }
}

private val heights = listOf(null, ORIGINAL_QUALITY, 1080, 720, 480)

private fun setAutoplay(state: AppState) = when (state.history.settings?.canChangeAutoplay) {
    false -> AppEvent.Notify(t("An adult can change this in the web app, in this profile's settings."))
    else -> AccountEvent.SetAutoplay(!state.autoplay)
}

private fun accountItems(state: AppState) = listOfNotNull(
    state.content(Query.NfoMarks)?.total?.takeIf { it > 0 }?.let(::nfoMarksItem),
    Item(t("Switch or add a person"), AppEvent.Open(AccountsDialog), "switch-add"),
    state.logOutItem(),
    Item(t("About"), AppEvent.Run(ShowAbout), "about"),
)

internal fun AppState.logOutItem(): Item {
    val count = downloads.size
    val lost = when {
        account?.profiles.orEmpty().isNotEmpty() && !isTv -> t("This also deletes the downloads of all profiles from this device.")
        count > 0 -> plural(count, "This also deletes {count} download from this device.", "This also deletes {count} downloads from this device.")
        else -> null
    }
    return Item(t("Log out"), AppEvent.Open(Question(t("Log out?"), lost, t("Log out"), ProfileEvent.WithPin(AccountEvent.LogOut))), "log-out")
}

private fun nfoMarksItem(count: Int): Item {
    val title = t("Take over watched marks from NFO files")
    val text = plural(
        count,
        "NFO files from Kodi or Jellyfin have {count} mark: watched, begun or favourite. Only you get these marks, and your progress in TelePlay stays.",
        "NFO files from Kodi or Jellyfin have {count} marks: watched, begun or favourite. Only you get these marks, and your progress in TelePlay stays.",
    )
    val question = Question(title, text, plural(count, "Take over {count} mark", "Take over {count} marks"), change(Change.TakeOverNfoMarks))
    return Item(title, AppEvent.Open(question), "marks", detail = "$count")
}

private fun appAddress(account: Account) = "${account.server.origin}/app"

private fun installSteps(account: Account) = Information(
    t("Install on another device"),
    t("Open {address} in the browser of a phone, or in the app Downloader on a television.", "address" to appAddress(account)),
)

internal fun subtitleSettings(now: Preferences) = listOf(
    setting("size", t("Subtitle size"), listOf(70, 85, 100, 125, 150, 180), now.subtitlePercent, ::formatPercent) { now.copy(subtitlePercent = it) },
    setting("style", t("Subtitle style"), SubtitleStyle.entries, now.subtitleStyle, { it.title }) { now.copy(subtitleStyle = it) },
)

private fun <T> setting(id: String, title: String, values: List<T>, current: T, name: (T) -> String, change: (T) -> Preferences): Item {
    val choices = values.map { Item(name(it), AppEvent.SetPreferences(change(it)), "$it", selected = it == current) }
    return Item(title, AppEvent.Open(Choice(title, choices)), id, detail = name(current))
}
