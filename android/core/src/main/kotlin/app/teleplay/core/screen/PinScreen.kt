package app.teleplay.core.screen

import app.teleplay.core.api.Problem
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step
import app.teleplay.core.state.updateAccount
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

sealed interface PinEvent : Event {
    /** [byNumberKey] is true for the number keys of a remote control or keyboard. OK then sends the PIN. */
    data class Digit(val digit: Int, val byNumberKey: Boolean = false) : PinEvent

    data object Delete : PinEvent

    data object Send : PinEvent
}

/** Asks for the PIN, and lets the server switch to the profile with it. If that succeeds, [then] happens. Only the server can check a PIN. */
data class PinScreen(val profileId: Int?, val then: Event, val digits: String = "", val checking: Boolean = false, val problem: String? = null) : Screen {
    internal val request get() = ServerEffect.SwitchProfile(profileId, digits)

    override fun toString() = "PinScreen($profileId, $then)"

    override fun reduce(event: Event, state: AppState): Step? = when {
        event is ProfileEvent.Switched && event.request == request -> updateAccount(state.pop(), event.account).then { handle(it, then) }

        event is ProfileEvent.NotSwitched && event.request == request ->
            state.withScreen(copy(digits = "", checking = false, problem = explain(event.problem))).step()

        event !is PinEvent -> null

        checking -> state.step()

        event is PinEvent.Digit -> {
            val pad = state.page.rows.single()
            val focus = if (event.byNumberKey) state.top.focus.at(state.page, pad, pad.items.lastIndex) else state.top.focus
            state.withScreen(copy(digits = (digits + event.digit).take(MAX_DIGITS), problem = null)).withFocus(focus).step()
        }

        event == PinEvent.Delete -> state.withScreen(copy(digits = digits.dropLast(1), problem = null)).step()

        digits.length < MIN_DIGITS -> state.withScreen(copy(problem = t("The PIN has 4 to 8 digits."))).step()

        else -> state.withScreen(copy(checking = true, problem = null)).step(request)
    }

    private fun explain(problem: Problem) = when {
        problem.code == "wrong_pin" -> t("The PIN is wrong. Try again.")

        problem.code in setOf("", "unanswered", "foreign") -> sentences(
            t("Only the server can check the PIN."),
            problem.shownMessage,
            t("If the server is gone for good, clear the app's data in Android's settings."),
        )

        else -> problem.shownMessage
    }

    override fun page(state: AppState): Page {
        fun key(digit: Int) = Item("$digit", PinEvent.Digit(digit), "$digit")
        val keys = (1..9).map(::key) + Item(tIn("key", "Delete"), PinEvent.Delete, "delete", Icon.Backspace) + key(0) +
            Item(t("Done"), PinEvent.Send, "done", Icon.Check)
        val text = if (checking) t("Checking…") else problem ?: t("{name} can change it in the web app's Settings.", "name" to state.account?.name)
        return Page(t("Enter the PIN"), listOf(PageRow("pad", RowStyle.Keys, keys, columns = 3, start = 4)), text, keepsDirection = true)
    }

    companion object {
        const val MIN_DIGITS = 4
        private const val MAX_DIGITS = 8
    }
}
