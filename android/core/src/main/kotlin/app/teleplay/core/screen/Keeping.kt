package app.teleplay.core.screen

import app.teleplay.core.api.Change
import app.teleplay.core.api.KeepTarget
import app.teleplay.core.api.Query
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import app.teleplay.core.text.translated

/**
 * The command that keeps [target] at home, or the state of its keep. A file is [covered] if the keep of its folder, series or list includes it.
 * There is none for a login that can only watch, and while the server has not listed the keeps.
 */
internal fun AppState.keepItem(target: KeepTarget, name: String, covered: Boolean = false): Item? {
    val keeps = content(Query.Keeps)?.keeps?.takeIf { canChange } ?: return null
    // An administrator gets the keeps of everybody.
    val keep = keeps.find { it.userId == account?.userId && it.isOf(target) }
    if (keep == null) {
        val event = if (covered) AppEvent.Notify(t("Its folder, its series or one of its lists is kept at home.")) else startKeeping(target, name)
        return Item(if (covered) t("Kept at home") else t("Keep at home"), event, "keep", Icon.Kept)
    }
    val percent = keep.stored * 100 / keep.size.coerceAtLeast(1)
    val title = when {
        keep.isComplete -> t("Kept at home")
        keep.problem != null -> t("Waiting at {percent} %", "percent" to percent)
        else -> t("Fetching, {percent} %", "percent" to percent)
    }
    val text = lastCopyWarning(keep.lastCopies) ?: sentences(keep.problem?.let { translated(it, keep.problemText) }, t("It stays in the library."))
    val question = Question(t("Stop keeping {name}?", "name" to name), text, t("Stop keeping"), change(Change.StopKeeping(keep.id)))
    return Item(title, AppEvent.Open(question), "keep", Icon.Kept)
}

/** With several houses, it first asks where. */
private fun AppState.startKeeping(target: KeepTarget, name: String): Event {
    val everywhere = change(Change.KeepAtHome(target))
    val site = content(Query.Keeps)?.site ?: return everywhere
    val here = Item(t("In this house"), change(Change.KeepAtHome(target.copy(site = site))), "here")
    return AppEvent.Open(Choice(t("Where should “{name}” be kept?", "name" to name), listOf(here, Item(t("In all houses"), everywhere, "everywhere"))))
}
