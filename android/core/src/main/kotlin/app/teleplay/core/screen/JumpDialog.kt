package app.teleplay.core.screen

import app.teleplay.core.api.Section
import app.teleplay.core.api.WorkOrder
import app.teleplay.core.api.numberAt
import app.teleplay.core.api.shownPerson
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Event
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import app.teleplay.core.text.currentLanguage
import app.teleplay.core.text.t

/** Offers the sections of a wall, and then the parts of the [chosen] one. The focus begins at the section of the work at [index]. */
data class JumpDialog(val order: WorkOrder, val sections: List<Section>, val index: Int, val chosen: Section? = null) : Dialog {
    override fun reduce(event: Event, state: AppState) =
        chosen?.takeIf { sections.size > 1 }?.let { state.backTo(copy(index = it.offset, chosen = null), event) }

    override fun page(state: AppState): Page {
        val items = (chosen?.parts ?: sections).map {
            val event = if (it.parts.isEmpty()) WallEvent.JumpTo(it.offset) else AppEvent.Open(copy(chosen = it))
            Item(if (chosen == null) order.longName(it.label) else shownPerson(it.label), event, "${it.offset}")
        }
        val columns = when {
            chosen != null -> if (state.isTv) 4 else 2
            order == WorkOrder.Title -> if (state.isTv) 7 else 6
            else -> if (state.isTv) 6 else 3
        }
        val row = PageRow("places", RowStyle.Places, items, columns = columns, start = if (chosen == null) sections.numberAt(index) else 0)
        if (chosen == null) return Page(t("Jump to"), listOf(row))
        return Page(t("Jump within {name}", "name" to order.longName(chosen.label)), listOf(row), t("The list continues from the title that you choose."))
    }
}

/** The name of a section, from the server's label for it in this order. */
internal fun WorkOrder.longName(label: String): String = when {
    label.isEmpty() -> if (this == WorkOrder.Title) "?" else t("Unknown")
    this == WorkOrder.Added -> label.split('-').mapNotNull { it.toIntOrNull() }.let { if (it.size == 2) currentLanguage.month(it[0], it[1]) else label }
    this == WorkOrder.Length -> label.toIntOrNull()?.let { if (it == 0) t("Shortest") else formatLength(it * 60_000L) } ?: label
    else -> label
}

/** The same in at most five characters. */
internal fun WorkOrder.shortName(label: String): String = when {
    label.isEmpty() -> "?"
    this == WorkOrder.Added -> label.takeLast(2).trimStart('0') + "/" + label.take(4).drop(2)
    this == WorkOrder.Length -> "$label′"
    else -> label
}
