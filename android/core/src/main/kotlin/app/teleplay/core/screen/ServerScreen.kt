package app.teleplay.core.screen

import app.teleplay.core.api.ServerAddress
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.Step
import app.teleplay.core.state.step
import app.teleplay.core.text.t

sealed interface ServerEvent : Event {
    /** A server on the home network has responded. */
    data class Found(val server: ServerAddress) : ServerEvent

    data class Typed(val address: String) : ServerEvent

    data class Checked(val server: ServerAddress) : ServerEvent

    data class NotFound(val message: String) : ServerEvent
}

/** Lists the servers of the home network. While it is [checking], the app looks for a server at the [typed] address. */
data class ServerScreen(val found: List<ServerAddress> = emptyList(), val typed: String = "", val checking: Boolean = false, val problem: String? = null) :
    Screen {
    override fun reduce(event: Event, state: AppState): Step? = when (event) {
        is ServerEvent.Found -> state.withScreen(copy(found = (found + event.server).distinctBy { it.bot }.take(MAX_SERVERS)))
        is ServerEvent.Typed -> state.withScreen(copy(typed = event.address, checking = true, problem = null))
        is ServerEvent.Checked -> state.withScreen(copy(checking = false)).push(LoginScreen(event.server))
        is ServerEvent.NotFound -> state.withScreen(copy(checking = false, problem = event.message))
        else -> null
    }?.step()

    override fun page(state: AppState): Page {
        val servers = found.map { Item(it.botHandle, ServerEvent.Checked(it), it.botHandle, Icon.Server, detail = it.origin) }
        val ask = DeviceEffect.AskText(t("Address of the server"), typed, isAddress = true, ServerEvent::Typed)
        val elsewhere = when {
            state.isTv -> t("If the server is somewhere else, type the address that the web app shows in Settings.")
            else -> t("If the server is somewhere else, scan the QR code in the web app's Settings.")
        }
        val status = when {
            checking -> message(t("Connecting to {address}…", "address" to typed))
            problem != null -> message(t("No server was found at {address}", "address" to typed), problem)
            found.isEmpty() -> message(t("Looking on this network…"), elsewhere)
            else -> null
        }
        val items = servers + Item(t("Type an address"), AppEvent.Run(ask), "type-address", Icon.Keyboard) +
            Item(t("About"), AppEvent.Run(ShowAbout), "about", Icon.Document)
        return Page("TelePlay", listOfNotNull(PageRow("servers", RowStyle.Menu, items, t("Choose your server")), status))
    }
}

private const val MAX_SERVERS = 20
