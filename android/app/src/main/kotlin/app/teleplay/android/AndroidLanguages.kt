package app.teleplay.android

import android.content.Context
import android.content.res.Configuration
import android.text.format.DateFormat
import androidx.core.os.ConfigurationCompat
import app.teleplay.core.text.LanguageRules
import app.teleplay.core.text.Languages

/** The languages that apk.sh has put among the assets. Android 6 offers its plural rules only through resources. */
internal fun androidLanguages(context: Context) =
    Languages(context.assets.list("languages").orEmpty().toList(), { context.assets.open("languages/$it") }) { locale ->
        val resources = context.createConfigurationContext(Configuration().apply { setLocale(locale) }).resources
        LanguageRules(DateFormat.getBestDateTimePattern(locale, "yMMM")) { resources.getQuantityString(R.plurals.category, it) }
    }

internal val Configuration.languageTags: List<String> get() = ConfigurationCompat.getLocales(this).toLanguageTags().split(',')
