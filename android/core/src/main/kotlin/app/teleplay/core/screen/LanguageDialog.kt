package app.teleplay.core.screen

import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Icon
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

/** Each language has its own name, and the setting has an icon, so that people find theirs in a language that they cannot read. */
data object LanguageDialog : Dialog {
    override fun page(state: AppState): Page {
        val items = (listOf("") + state.languages.tags).map {
            Item(state.languageName(it), AppEvent.Run(ServerEffect.ChooseLanguage(it)), "language $it", selected = it == state.account?.language.orEmpty())
        }
        return menuPage(t("App language"), items)
    }
}

internal fun AppState.languageItem() = Item(t("App language"), AppEvent.Open(LanguageDialog), "language", Icon.Language, languageName(account?.language))

private fun AppState.languageName(tag: String?) = languages.names[tag] ?: tIn("language", "Automatic")
