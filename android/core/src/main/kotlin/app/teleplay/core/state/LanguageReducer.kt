package app.teleplay.core.state

import app.teleplay.core.screen.Choice
import app.teleplay.core.screen.Information
import app.teleplay.core.screen.Question
import app.teleplay.core.text.currentLanguage

/** Switches to the language that the profile has chosen, or else to that of the device. The notice and the dialogs that hold finished texts close. */
internal fun AppState.followLanguage(): AppState {
    val tag = languages.match(listOfNotNull(account?.language) + deviceLanguages)
    currentLanguage = if (tag == language.tag) language else languages.load(tag)
    if (tag == language.tag) return this
    return copy(language = currentLanguage, notice = null, stack = stack.filterNot { it.screen is Choice || it.screen is Question || it.screen is Information })
}

/** On a mirrored page, Left and Right change places. So for all reducers Right leads to the next item. */
internal fun AppState.mirrored(event: Event): Event = when {
    event !is AppEvent.Pressed || !language.isRightToLeft || page.keepsDirection -> event
    event.key == Key.Left -> AppEvent.Pressed(Key.Right)
    event.key == Key.Right -> AppEvent.Pressed(Key.Left)
    else -> event
}
