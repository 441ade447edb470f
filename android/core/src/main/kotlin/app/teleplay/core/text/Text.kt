package app.teleplay.core.text

import kotlinx.serialization.Serializable
import kotlinx.serialization.json.JsonElement
import kotlinx.serialization.json.JsonObject
import kotlinx.serialization.json.JsonPrimitive
import kotlinx.serialization.json.doubleOrNull
import kotlinx.serialization.json.longOrNull

/** A sentence of the server, ready for translation. Each of its [values] is a string, a number or another Text. */
@Serializable
data class Text(val key: String = "", val values: Map<String, JsonElement> = emptyMap())

/** Returns a sentence in the current language, or in [english] if any part of it has no translation. Without a [text], the English is the key. */
fun translated(english: String, text: Text? = null): String = currentLanguage.translate(text ?: Text(english)) ?: english

private fun Language.translate(text: Text): String? = translate(text.key, text.values.mapValues { valueOf(it.value) ?: return null })

private fun Language.valueOf(value: JsonElement): Any? = when (value) {
    is JsonObject -> (value["key"] as? JsonPrimitive)?.let { translate(Text(it.content, (value["values"] as? JsonObject).orEmpty())) }?.let(::Sentence)
    is JsonPrimitive -> if (value.isString) value.content else value.longOrNull ?: value.doubleOrNull
    else -> null
}

/** A value that is translated already. Unlike a name, it has the direction of the text around it. */
internal class Sentence(val text: String)
