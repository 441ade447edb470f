package app.teleplay.core.text

/** An entry of a .po file. The first one has an empty [english], and is the header. */
internal data class PoEntry(val context: String?, val english: String, val englishPlural: String?, val forms: List<String>, val isFuzzy: Boolean) {
    val key: String get() = keyOf(context, english)
    val isTranslated: Boolean get() = english.isNotEmpty() && !isFuzzy && forms.all { it.isNotEmpty() }

    fun header(name: String): String? = forms.first().lines().find { it.startsWith("$name:", ignoreCase = true) }?.substringAfter(':')?.trim()
}

/** Reads entries as far as they are asked for. It skips what it does not understand, because the check of the translations reports that. */
internal fun readPo(lines: Sequence<String>): Sequence<PoEntry> = sequence {
    var entry = PoFields()
    for (line in lines.map { it.removePrefix("\uFEFF").trim() }.filter { it.isNotEmpty() }) {
        if (entry.isComplete && !line.startsWith('"') && !line.startsWith("msgstr")) {
            yield(entry.toEntry())
            entry = PoFields()
        }
        // The flags above an obsolete entry end with it.
        if (line.startsWith("#~")) entry = PoFields() else entry.add(line)
    }
    if (entry.isComplete) yield(entry.toEntry())
}

private class PoFields {
    private val fields = LinkedHashMap<String, StringBuilder>()
    private var keyword = ""
    private var isFuzzy = false

    val isComplete: Boolean get() = keyword.startsWith("msgstr")

    fun add(line: String) {
        if (line.startsWith("#,") && "fuzzy" in line) isFuzzy = true
        if (line.startsWith('#')) return
        if (!line.startsWith('"')) keyword = line.substringBefore('"').trim()
        fields.getOrPut(keyword, ::StringBuilder).append(unescape(line.substringAfter('"', "").substringBeforeLast('"')))
    }

    fun toEntry(): PoEntry {
        val forms = fields.filterKeys { it.startsWith("msgstr") }.values.map { it.toString() }
        return PoEntry(fields["msgctxt"]?.toString(), fields["msgid"]?.toString().orEmpty(), fields["msgid_plural"]?.toString(), forms, isFuzzy)
    }
}

private val escape = Regex("""\\.""")
private val escaped = mapOf("\\n" to "\n", "\\r" to "\r", "\\t" to "\t")

private fun unescape(text: String) = if ('\\' in text) escape.replace(text) { escaped[it.value] ?: it.value.drop(1) } else text
