package app.teleplay.core.screen

import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Key
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Step
import app.teleplay.core.state.step
import app.teleplay.core.text.t

internal fun menuPage(title: String, items: List<Item?>, text: String? = null): Page {
    val present = items.filterNotNull()
    return Page(title, listOf(PageRow("menu", RowStyle.Menu, present, start = present.indexOfFirst { it.selected }.coerceAtLeast(0))), text)
}

/** Lets Back lead from one step of a dialog to the [earlier] one. It returns null for other events. */
internal fun AppState.backTo(earlier: Dialog, event: Event): Step? = if (event == AppEvent.Pressed(Key.Back)) pop().push(earlier).step() else null

data class Choice(val title: String, val items: List<Item>) : Dialog {
    override fun page(state: AppState) = menuPage(title, items)
}

/** Asks before [event] happens. If that is [risky], Cancel has the focus. */
data class Question(val title: String, val text: String?, val yes: String, val event: Event, val risky: Boolean = true) : Dialog {
    override fun page(state: AppState): Page {
        val items = listOf(Item(yes, event, "yes"), Item(t("Cancel"), AppEvent.Close, "cancel"))
        return Page(title, listOf(PageRow("menu", RowStyle.Menu, items, start = if (risky) 1 else 0)), text)
    }
}

data class Information(val title: String, val text: String) : Dialog {
    override fun page(state: AppState) = menuPage(title, listOf(closeItem()), text)
}

data object AccountsDialog : Dialog {
    override fun page(state: AppState): Page {
        val others = state.accounts.filter { it.key != state.account?.key }.map {
            val switch = AccountEvent.Switch(it)
            // Somebody who has switched to an account and does not know its PIN must be able to switch back.
            Item(it.name, if (state.account?.awaitsPin == true) switch else ProfileEvent.WithPin(switch), it.key, Icon.Person, "@${it.server.bot}")
        }
        val addPerson = state.account?.let { Item(t("Add a person"), ProfileEvent.WithPin(AppEvent.Open(LoginScreen(it.server))), "add-person", Icon.Add) }
        val addServer = Item(t("Add a server"), ProfileEvent.WithPin(AppEvent.Open(ServerScreen())), "add-server", Icon.Server)
        val profiles = state.switchProfile().takeIf { state.fullScreen.screen !is ProfilesScreen }
        val text = state.account?.let { t("Logged in as {name}", "name" to it.name) }
        return menuPage(t("Switch or add a person"), listOf(profiles) + others + addPerson + addServer, text)
    }
}

internal fun AppState.switchProfile() =
    account?.takeIf { it.profiles.isNotEmpty() }?.let { Item(t("Switch profile"), ProfileEvent.Ask, "switch-profile", Icon.Person, detail = it.shownName) }

internal fun askText(title: String, text: String, then: (String) -> Event) = AppEvent.Run(DeviceEffect.AskText(title, text, then = then))

internal fun closeItem() = Item(t("Close"), AppEvent.Close, "close")
