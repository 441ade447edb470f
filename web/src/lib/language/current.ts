export interface Language {
  /** As in BCP 47, without a region: "ru". */
  tag: string
  /** Its name in the language itself. */
  name: string
  direction: 'ltr' | 'rtl'
}

/**
 * The translations by their English texts. A context stands before its text, with U+0004 between
 * them. A plural stands under its English singular, and has its forms in CLDR's order.
 */
export type Translations = Record<string, string | string[] | undefined>

export const ENGLISH: Language = { tag: 'en', name: 'English', direction: 'ltr' }

let language = ENGLISH
let translations = new Map<string, Translations[string]>()

/** Sets the page's language. Modules translate while they load, so this must happen before. */
export function setLanguage(next: Language, texts: Translations = {}): void {
  language = next
  translations = new Map(Object.entries(texts))
}

export const currentLanguage = () => language

export const isEnglish = () => language.tag === ENGLISH.tag

export const isRightToLeft = () => language.direction === 'rtl'

export const translationOf = (key: string) => translations.get(key)

/**
 * Returns a getter for a formatter of `Intl` in the page's language, with Latin digits. Making a
 * formatter is slow, so that happens once, at its first use.
 */
export function localised<T>(make: (locale: string) => T): () => T {
  let made: { language: Language; value: T } | undefined
  return () => {
    if (made?.language !== language)
      made = { language, value: make(isEnglish() ? 'en-GB' : `${language.tag}-u-nu-latn`) }
    return made.value
  }
}
