package app.teleplay.core.screen

import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.text.t

/** Home shows this in the place of the library. So "Who is watching?" and its PIN still come before the downloads. */
internal fun updateServerPage(state: AppState): Page {
    val text = t(
        "This app needs a newer TelePlay on the server at {address}. Ask the person who runs the server to update it. Nothing on this device is lost.",
        "address" to state.account?.server?.origin,
    )
    val buttons = listOfNotNull(
        Item(t("Try again"), AppEvent.Run(ServerEffect.CheckServer), "try-again"),
        state.openDownloadsItem(),
        Item(t("Choose another server"), AppEvent.Open(AccountsDialog), "other-server"),
        state.logOutItem(),
    )
    return Page(null, listOf(state.tabs(Icon.Home), message(t("Update the server"), text, buttons)))
}
