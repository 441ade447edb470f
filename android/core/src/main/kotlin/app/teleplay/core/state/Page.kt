package app.teleplay.core.state

import app.teleplay.core.api.Logo
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Query
import app.teleplay.core.api.Section
import app.teleplay.core.api.Work

/** The state of a screen, with what it shows and how it changes. */
interface Screen {
    fun page(state: AppState): Page

    fun queries(focus: Focus): List<Query> = emptyList()

    /** The queries that depend on the results of others. */
    fun furtherQueries(state: AppState): List<Query> = emptyList()

    /** The top screen gets each event first. It returns null to leave the event to the app. */
    fun reduce(event: Event, state: AppState): Step? = null
}

/** A screen that lies on another one, and closes when one of its items is chosen. */
interface Dialog : Screen

/**
 * What a screen shows: rows of items. Each page has at least one item, so that the focus always has a place.
 * If it [describesFocus], the card with the focus takes the place of [header]. If it [keepsDirection], its buttons run from the left in every language.
 */
data class Page(
    val title: String?,
    val rows: List<PageRow>,
    val text: String? = null,
    val header: Header? = null,
    val describesFocus: Boolean = false,
    val keepsDirection: Boolean = false,
) {
    fun row(id: String?): PageRow? = rows.find { it.id == id }

    /** The card that the header describes. While the focus is on a button of a page without its own header, that is a card of the first row. */
    fun describedItem(focus: Focus): Item? {
        val cards = rows.filter { describesFocus && (it.style == RowStyle.Strip || it.style == RowStyle.Grid) }
        val row = cards.find { it.id == focus.row } ?: cards.firstOrNull()?.takeIf { header == null }
        return row?.items?.getOrNull(focus.memory[row.id] ?: row.start)
    }
}

/** What is said about a work or a file, in front of its [backdrop]. Only an album has a [cover]. */
data class Header(
    val title: String,
    val subtitle: String? = null,
    val age: String? = null,
    val facts: List<String> = emptyList(),
    val badges: List<String> = emptyList(),
    val plot: String? = null,
    val backdrop: Picture? = null,
    val cover: Picture? = null,
    val credit: Credit? = null,
    val rating: String? = null,
    val tagline: String? = null,
)

/** What the terms of a provider ask the app to show with its texts and pictures. */
data class Credit(val text: String, val logo: Logo? = null)

/** [ratio] is the width divided by the height. A banner fills the width of a phone. */
enum class CardShape(val ratio: Float) { Wide(16f / 9), Poster(2f / 3), Square(1f), Banner(16f / 10) }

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

    /** Pictures with a text beside each, one below the other. */
    Episodes,
    Keys,

    /** Keys with the places of a wall. Each edge continues at the opposite one, which halves the longest way. */
    Places,

    /** One line of names with their roles. */
    People,

    /** A title and a text in the place of content, with buttons. */
    Message,
    Buttons,
}

/**
 * A row has one line of items, or several lines of [columns] items. [start] is the item that gets the focus first.
 * The rows that are [beside] stand at the far side of a keyboard, and come last in the page.
 */
data class PageRow(
    val id: String,
    val style: RowStyle,
    val items: List<Item>,
    val title: String? = null,
    val text: String? = null,
    val columns: Int = if (style == RowStyle.Menu || style == RowStyle.Episodes) 1 else items.size.coerceAtLeast(1),
    val start: Int = 0,
    val shape: CardShape = CardShape.Wide,
    val beside: Boolean = false,
    /** A grid with sections has a bar with their labels. */
    val sections: List<Section> = emptyList(),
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
    Rewind,
    Forward,
    Sleep,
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
    Heart,
    Sort,
    Space,
    Backspace,
    Kept,
    Versions,
    Microphone,
    Keyboard,
    Server,
    Add,
    Later,
    Playlist,
    Info,
    Edit,
    Delete,
    Up,
    Down,
    Language,
}

/** A card or a button. */
data class Item(
    val title: String,
    val event: Event?,
    /** Tells the item from the others in its row. It is the same in every language. */
    val id: String,
    val icon: Icon? = null,
    val detail: String? = null,
    val picture: Picture? = null,
    /** What a card stands for. The Play key starts [file]. */
    val file: MediaFile? = null,
    val work: Work? = null,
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
    /** Pictures that stand side by side in the place of [picture]. */
    val mosaic: List<Picture> = emptyList(),
)
