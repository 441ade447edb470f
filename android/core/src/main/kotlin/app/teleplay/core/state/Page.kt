package app.teleplay.core.state

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query

/** The state of a screen, with what it shows and how it changes. */
interface Screen {
    fun page(state: AppState): Page

    fun queries(focus: Focus): List<Query> = emptyList()

    /** The top screen gets each event first. It returns null to leave the event to the app. */
    fun reduce(event: Event, state: AppState): Step? = null
}

/** A screen that lies on another one, and closes when one of its items is chosen. */
interface Dialog : Screen

/** What a screen shows: rows of items. Each page has at least one item, so that the focus always has a place. */
data class Page(val title: String?, val rows: List<PageRow>, val text: String? = null) {
    fun row(id: String?): PageRow? = rows.find { it.id == id }
}

enum class RowStyle {
    /** The main parts of the app. */
    Tabs,

    /** Buttons above the content. */
    Tools,

    /** One line of cards that scrolls sideways. */
    Strip,
    Grid,

    /** Wide buttons, one below the other. */
    Menu,
    Keys,

    /** A title and a text in the place of content, with buttons. */
    Message,
    Buttons,
}

/** A row has one line of items, or several lines of [columns] items. [start] is the item that gets the focus first. */
data class PageRow(
    val id: String,
    val style: RowStyle,
    val items: List<Item>,
    val title: String? = null,
    val text: String? = null,
    val columns: Int = if (style == RowStyle.Menu) 1 else items.size.coerceAtLeast(1),
    val start: Int = 0,
)

enum class Icon {
    Home,
    Folder,
    Search,
    Download,
    Settings,
    Person,
    Film,
    Series,
    Music,
    Photo,
    Document,
    Play,
    Pause,
    Next,
    Previous,
    Subtitles,
    Sound,
    Speed,
    Chapters,
    Shuffle,
    Repeat,
    Lock,
    Close,
    Back,
    More,
    Check,
    Star,
    Sort,
    Microphone,
    Keyboard,
    Server,
    Add,
}

/** A card or a button. */
data class Item(
    val title: String,
    val event: Event?,
    val id: String = title,
    val icon: Icon? = null,
    val detail: String? = null,
    /** The file whose thumbnail is shown. */
    val picture: MediaFile? = null,
    /** From 0 to 1. */
    val progress: Float? = null,
    val marks: List<Icon> = emptyList(),
    /** Short words about the quality, such as "4K". */
    val badges: List<String> = emptyList(),
    val selected: Boolean = false,
    /** What a long press or the Menu key opens. */
    val menu: Dialog? = null,
    /** Whether a dialog stays open after this item was chosen. */
    val keepsDialog: Boolean = false,
)
