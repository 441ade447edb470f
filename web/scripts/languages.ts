// Reads the translations that the web app shares with the server and the Android app.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { po } from 'gettext-parser'
import type { Language, Translations } from '../src/lib/language/current.ts'

const FOLDER = join(import.meta.dirname, '../../internal/texts/languages')

export interface Entry {
  key: string
  /** One text, or a singular and a plural. */
  english: string[]
  /** Empty if the translation is missing, incomplete or fuzzy. */
  translated: string[]
  /** The files that have the text. Only the template names them. */
  sources: string[]
}

/** Parses a PO file. Editors may save it with a byte order mark and with CRLF. */
export function parseCatalogue(text: string) {
  const { headers = {}, translations } = po.parse(text.replace(/^\ufeff|\r/g, ''))
  const entries = Object.values(translations)
    .flatMap((context) => Object.values(context))
    .filter(({ msgid }) => msgid !== '')
    .map(({ msgctxt, msgid, msgid_plural, msgstr, comments }): Entry => ({
      key: msgctxt ? `${msgctxt}\u0004${msgid}` : msgid,
      english: msgid_plural ? [msgid, msgid_plural] : [msgid],
      translated: msgstr.includes('') || comments?.flag?.includes('fuzzy') ? [] : msgstr,
      sources: (comments?.reference ?? '').trim().split(/\s+/),
    }))
  return { headers, entries }
}

const read = (file: string) => parseCatalogue(readFileSync(join(FOLDER, file), 'utf8'))

/** Returns the texts of all programs in a file such as "ru.po" or "template.pot". */
export const readEntries = (file: string) => read(file).entries

/** Returns the translations that a browser needs: those of the web app and of the server. */
export function forBrowsers(entries: Entry[], template: Entry[]): Translations {
  const isForBrowsers = (file: string) => !/^(android|bot)\//.test(file)
  const keys = new Set(
    template.filter(({ sources }) => sources.some(isForBrowsers)).map(({ key }) => key),
  )
  const needed = entries.filter(({ key, translated }) => translated.length > 0 && keys.has(key))
  return Object.fromEntries(
    needed.map(({ key, english, translated }) => [key, english[1] ? translated : translated[0]]),
  )
}

export const translationsOf = (tag: string) =>
  forBrowsers(readEntries(`${tag}.po`), readEntries('template.pot'))

/** Returns each language but English, with its texts for browsers. */
export function readLanguages(): { language: Language; texts: Translations }[] {
  const files = readdirSync(FOLDER).filter((file) => /^[^.]+\.po$/.test(file))
  const template = readEntries('template.pot')
  return files.sort().map((file) => {
    const { headers, entries } = read(file)
    const name = headers['X-Language-Name']
    if (!name) throw new Error(`${file} lacks the header X-Language-Name`)
    const tag = basename(file, '.po').replaceAll('_', '-')
    const direction = headers['X-Direction'] === 'rtl' ? 'rtl' : 'ltr'
    return { language: { tag, name, direction }, texts: forBrowsers(entries, template) }
  })
}
