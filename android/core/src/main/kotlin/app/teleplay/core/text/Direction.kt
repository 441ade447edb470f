package app.teleplay.core.text

private const val START_ISOLATE = '\u2068'
private const val END_ISOLATE = '\u2069'
private val isolateStarts = '\u2066'..START_ISOLATE
private val embeddings = '\u202A'..'\u202E'
private val rightToLeftLetters = setOf(Character.DIRECTIONALITY_RIGHT_TO_LEFT, Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC)

/** Kotlin's own `directionality` throws for the characters that isolate a name. */
private val Char.isRightToLeft get() = Character.getDirectionality(this) in rightToLeftLetters

/** Keeps a [name] from changing the order of the words around it, even if it has line breaks or unbalanced isolates. */
internal fun isolated(name: String, inRightToLeft: Boolean): String {
    if (!inRightToLeft && name.none { it.isRightToLeft || it in embeddings || it in isolateStarts }) return name
    // Android draws the numbers of an Arabic isolate within Arabic in a wrong order. Marks are enough there.
    val hasSameDirection = inRightToLeft && name.find { it.isLetter() }?.isRightToLeft == true && name.none { it in embeddings }
    return if (hasSameDirection) "\u200F${balanced(name)}\u200F" else "$START_ISOLATE${balanced(name)}$END_ISOLATE"
}

private fun balanced(name: String): String {
    var open = 0
    return buildString {
        for (char in name) {
            if (char == END_ISOLATE && open == 0) continue
            if (char == END_ISOLATE) open--
            if (char in isolateStarts) open++
            append(if (Character.getDirectionality(char) == Character.DIRECTIONALITY_PARAGRAPH_SEPARATOR) ' ' else char)
        }
        repeat(open) { append(END_ISOLATE) }
    }
}

/** The first letter decides in which direction a text is drawn. Where that may be a name or a foreign word, an invisible mark comes first. */
internal fun withDirection(text: String, rightToLeft: Boolean) = when {
    rightToLeft && text.firstOrNull()?.isRightToLeft == false -> "\u200F$text"
    !rightToLeft && START_ISOLATE in text && !text.first().isLetter() -> "\u200E$text"
    else -> text
}
