import { translated } from 'virtual:languages'
import { paths } from '@/config/paths'
import { preferences } from '../preferences'
import { ENGLISH, type Language } from './current'

/** All languages. Each but English has a file with its texts. */
export const languages: (Language & { url?: string })[] = [ENGLISH, ...translated]

/** Android still reports these codes, which were replaced in 1989. */
const OLD_CODES: Partial<Record<string, string>> = { in: 'id', iw: 'he', ji: 'yi' }

function baseOf(tag: string): string {
  const [base = ''] = tag.toLowerCase().split(/[-_]/)
  return OLD_CODES[base] ?? base
}

/** Returns the first of these languages that the app has, for any region, or else English. */
export function matchLanguage(tags: readonly string[]): (typeof languages)[number] {
  const matches = tags.map(
    (wanted) =>
      languages.find(({ tag }) => tag === wanted) ??
      languages.find(({ tag }) => baseOf(tag) === baseOf(wanted)),
  )
  return matches.find(Boolean) ?? ENGLISH
}

/** Returns the language for a screen: the viewer's own, or else the browser's. */
export function languageAt(path: string) {
  if (path === paths.setup) return matchLanguage([])
  const own = path === paths.login || path === paths.link ? undefined : preferences.get().language
  return matchLanguage([own ?? '', ...navigator.languages, navigator.language])
}
