package app.teleplay.core.screen

/** The keys of a television's keyboard, in six lines at most. */
internal class Alphabet(val letters: String, val isRightToLeft: Boolean = false) {
    val columns = maxOf(6, (letters.length + 5) / 6)

    /** The first letters stand for the alphabet, as in "a b c". */
    val name = letters.take(3).toList().joinToString(" ")

    companion object {
        val latin = Alphabet("abcdefghijklmnopqrstuvwxyz0123456789")

        /** A search ignores accents, so they need no keys. Chinese needs the system's keyboard. */
        val byLanguage = mapOf(
            "ru" to Alphabet("абвгдеёжзийклмнопрстуфхцчшщъыьэюя"),
            "ar" to Alphabet("ابتثجحخدذرزسشصضطظعغفقكلمنهويةء", isRightToLeft = true),
            "hi" to Alphabet("अआइईउऊऋएऐओऔऑकखगघङचछजझञटठडढणतथदधनपफबभमयरलवशषसहािीुूृेैोौॉंँः्"),
        )
    }
}
