package app.teleplay.core.screen

import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step
import app.teleplay.core.store.Account
import app.teleplay.core.store.StoredLogin
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t

data class LoginProgress(val step: LoginStep) : Event

/** The app runs a [Login] while this screen is on top, and a new one for each [attempt]. */
data class LoginScreen(val server: ServerAddress, val step: LoginStep = LoginStep.Starting, val attempt: Int = 0) : Screen {
    private data object Retry : Event

    override fun reduce(event: Event, state: AppState): Step? = when {
        event == Retry -> state.withScreen(copy(step = LoginStep.Starting, attempt = attempt + 1)).step()

        event !is LoginProgress -> null

        event.step is LoginStep.Done -> {
            val user = event.step.user
            val account = Account(server, user.id, user.firstName ?: user.username ?: "#${user.id}").with(user)
            handle(state, AccountEvent.LoggedIn(StoredLogin(account, event.step.tokens)))
        }

        else -> state.withScreen(copy(step = event.step)).step()
    }

    override fun page(state: AppState): Page {
        val link = (step as? LoginStep.Waiting)?.code?.link?.takeIf { !state.isTv && it.startsWith("https://t.me/") }
        val buttons = listOfNotNull(
            link?.let { Item(t("Open Telegram"), AppEvent.Run(DeviceEffect.OpenLink(it)), "open-telegram") },
            Item(t("Show a new code"), Retry, "show-new").takeIf { step == LoginStep.Refused },
            Item(t("Back"), AppEvent.Close, "back"),
        )
        val row = when (step) {
            is LoginStep.Waiting -> PageRow("message", RowStyle.Buttons, buttons)
            is LoginStep.Failed -> message(t("The login has to wait"), sentences(step.message, t("The app tries again by itself.")), buttons)
            LoginStep.Refused -> message(t("The login was refused"), t("Somebody tapped Not me or another number in Telegram."), buttons)
            else -> message(t("Getting a code…"), null, buttons)
        }
        return Page(t("Log in"), listOf(row), server.origin)
    }
}
