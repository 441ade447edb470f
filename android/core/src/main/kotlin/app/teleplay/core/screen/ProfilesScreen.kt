package app.teleplay.core.screen

import app.teleplay.core.api.Query
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.RowStyle
import app.teleplay.core.state.Screen
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.askForPin
import app.teleplay.core.state.handle
import app.teleplay.core.state.step
import app.teleplay.core.state.updateAccount
import app.teleplay.core.text.t

/** "Who is watching?". While the server switches to a profile, [opening] is that choice. */
data class ProfilesScreen(val opening: ProfileEvent.Choose? = null) : Screen {
    internal val request = opening?.let { ServerEffect.SwitchProfile(it.profileId) }

    /** Home is loaded meanwhile, so that the next press plays what is current. */
    override fun queries(focus: Focus) = listOf(Query.Home)

    override fun reduce(event: Event, state: AppState): Step? {
        val enter = ProfileEvent.Enter(opening?.then)
        return when {
            event is ProfileEvent.Switched && event.request == request -> updateAccount(state, event.account).then { handle(it, enter) }

            event is ProfileEvent.NotSwitched && event.request == request -> state.withScreen(ProfilesScreen()).run {
                if (event.problem.code == "pin_required") askForPin(event.request.profileId, enter) else notify(event.problem.shownMessage)
            }.step()

            else -> null
        }
    }

    override fun page(state: AppState): Page {
        val account = state.account
        val profiles = listOf(null) + account?.profiles.orEmpty()
        val people = profiles.map { profile ->
            Item(
                title = profile?.name ?: account?.name.orEmpty(),
                event = ProfileEvent.Choose(profile?.id).takeIf { opening == null },
                id = "profile ${profile?.id}",
                detail = if (opening != null && opening.profileId == profile?.id) t("Opening…") else t("Child").takeIf { profile?.child == true },
                marks = listOfNotNull(Icon.Lock.takeIf { account?.hasPin == true && profile?.child != true }),
            )
        }
        val last = profiles.indexOfFirst { it?.id == account?.profile?.id }.coerceAtLeast(0)
        val rows = listOf(
            PageRow("profiles", RowStyle.Grid, people, columns = if (state.isTv) TV_COLUMNS else state.columns, start = last),
            PageRow("buttons", RowStyle.Buttons, listOf(Item(t("Accounts"), AppEvent.Open(AccountsDialog), "accounts", Icon.Person))),
        )
        val isUnprotected = account != null && !account.hasPin && account.profiles.any { it.child }
        val advice = when {
            isUnprotected -> t("Without a PIN, leaving a child's profile needs a confirmation in Telegram. Set one in the web app's Settings.")
            else -> t("Add profiles and set the PIN in the web app's Settings.")
        }
        return Page(t("Who is watching?"), rows, advice)
    }
}

private const val TV_COLUMNS = 5
