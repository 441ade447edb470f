import { currentLanguage, isEnglish, localised } from './language/current'
import { lookUp } from './language/fill'

const names = localised(() => {
  const Names = Reflect.get(Intl, 'DisplayNames')
  return new Names(currentLanguage().tag, { type: 'language', fallback: 'none' })
})

function nameOf(tag: string): string | undefined {
  let name
  try {
    name = names().of(tag)
  } catch {
    // The tag is invalid, or the browser is old. The file of each language has names for those.
    name = lookUp(`language\u0004${tag}`)
  }
  return name?.replace(/^./, (first) => first.toLocaleUpperCase(currentLanguage().tag))
}

/** Returns the name of a language: "de" → "German". Other texts stay. */
export const languageName = (tag: string) => nameOf(tag) ?? tag

/** Translates the English name that the server has given a language. */
export function translatedName<Name extends string | null>(tag: string | null, english: Name) {
  return isEnglish() || tag === null || english === null ? english : (nameOf(tag) ?? english)
}
