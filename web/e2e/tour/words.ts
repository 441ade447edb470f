import { readEntries, translationsOf } from '../../scripts/languages'
import type { Translations } from '../../src/lib/language/current'

const PLAIN = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
// The app's own font has all these letters, so the widths do not depend on the fonts of the machine.
const ACCENTED = 'áþçðéêõùíëýîæñóøöïãìúûåäüâÁÞÇÐÉÊÕÙÍËÝÎÆÑÓØÖÏÃÌÚÛÅÄÜÂ'
const FILLER = 'è'

/** Returns a text without ASCII letters, and with longer words: 40 % more characters outside its placeholders. */
export function lengthen(text: string): string {
  const own = text.replace(/\{\w+\}/g, '')
  const letters = own.replace(/[^a-z]/gi, '').length
  const addedUpTo = (letter: number) => Math.ceil((0.4 * own.length * letter) / letters)
  let seen = 0
  return text.replace(/\{\w+\}|[a-z]/gi, (found) => {
    if (found.length > 1) return found
    seen++
    return (
      ACCENTED.charAt(PLAIN.indexOf(found)) + FILLER.repeat(addedUpTo(seen) - addedUpTo(seen - 1))
    )
  })
}

/** Makes a text of the test language readable again. */
export const toEnglish = (text: string) =>
  text.replaceAll(FILLER, '').replace(/./g, (letter) => PLAIN[ACCENTED.indexOf(letter)] ?? letter)

/** The texts of a language. Tests name them in English. */
export class Words {
  private constructor(readonly texts: Translations) {}

  static of(tag: string): Words {
    return new Words(tag === 'en' ? {} : translationsOf(tag))
  }

  static ofTestLanguage(): Words {
    const entries = readEntries('template.pot').map(({ key, english }) => {
      const forms = english.map(lengthen)
      return [key, forms.length > 1 ? forms : forms[0]] as const
    })
    return new Words(Object.fromEntries(entries))
  }

  /** Matches a text and its translations, in any context and with any values. */
  pattern(english: string): RegExp {
    const translated = Object.entries(this.texts)
      .filter(([key]) => key.split('\u0004').pop() === english)
      .flatMap(([, forms]) => forms ?? [])
    const patterns = [english, ...translated].map((text) =>
      text
        .replace(/[.*+?^$()|[\]\\]/g, '\\$&')
        .replace(/\{\w+\}/g, '.+')
        .replace(/\s/g, '\\s'),
    )
    return RegExp(`^\\s*(${patterns.join('|')})\\s*$`)
  }
}
