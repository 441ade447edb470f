const DIGIT = /\p{Nd}/u

/** Replaces the digits of all scripts by 0 to 9. Keyboards for Arabic, Hindi or Chinese type their own. */
export function latinDigits(text: string): string {
  return text.replace(/\p{Nd}/gu, (digit) => {
    // Unicode has the digits of each script in a row, from 0 to 9.
    const code = digit.codePointAt(0) ?? 0
    let before = 0
    while (DIGIT.test(String.fromCodePoint(code - before - 1))) before++
    return String(before % 10)
  })
}

/** Returns only the digits of a text, as 0 to 9. */
export const onlyDigits = (text: string) => latinDigits(text).replace(/\D/g, '')

/** Reports whether the name of a key is a digit in any script. */
export const isDigit = (key: string) => /^\p{Nd}$/u.test(key)
