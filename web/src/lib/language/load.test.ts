import { afterEach, expect, test, vi } from 'vitest'
import { forBrowsers, parseCatalogue } from '../../../scripts/languages'
import { matchLanguage } from './choice'
import { ENGLISH, setLanguage } from './current'
import { loadLanguage } from './load'
import { t } from './translate'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  setLanguage(ENGLISH)
})

test.each([
  [['es-MX'], 'es'],
  [['zh-Hant-TW'], 'zh'],
  [['in_ID'], 'id'],
  [['', 'tlh', 'RU', 'en'], 'ru'],
  [['en-US', 'ru'], 'en'],
  [[], 'en'],
])('the languages %j give %s', (tags, tag) => expect(matchLanguage(tags).tag).toBe(tag))

const english = { lang: 'en', dir: 'ltr', text: 'Back' }
const answers = (body: string, status: number) => () =>
  Promise.resolve(new Response(body, { status }))

test.each([
  ['arrives', answers('{"Back":"رجوع"}', 200), { lang: 'ar', dir: 'rtl', text: 'رجوع' }],
  ['is missing', answers('{}', 404), english],
  ['is a page of a proxy', answers('<html>', 200), english],
  ['fails', () => Promise.reject(new TypeError('offline')), english],
  ['hangs', () => new Promise(() => undefined), english],
])('the page starts when the file of its language %s', async (how, fetch, want) => {
  const documentElement = {}
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  vi.stubGlobal('document', { documentElement }).stubGlobal('fetch', fetch)
  const loaded = loadLanguage(matchLanguage(['ar']))
  if (how === 'hangs') vi.runAllTimers()
  await loaded
  expect({ ...documentElement, text: t('Back') }).toEqual(want)
})

const PO = String.raw`msgid ""
msgstr "Language: es\n"

#, fuzzy
#~ msgid "Obsolete"
#~ msgstr "x"

#: bot/a.go web/src/a.ts
msgctxt "verb"
msgid "Play"
msgstr ""
"Repro"
"ducir \"ya\""

#: errors.go
msgid "a"
msgid_plural "b"
msgstr[0] "c"
msgstr[1] "d"

#: errors.go
msgid "Half"
msgid_plural "Halves"
msgstr[0] "x"
msgstr[1] ""

#: web/src/a.ts
#, fuzzy
#| msgid "Before"
msgid "Fuzzy"
msgstr "x"

#: android/A.kt
#: bot/a.go
msgid "Elsewhere"
msgstr "x"
`

test.each([
  ['plain', PO],
  ['with a BOM and CRLF', `\ufeff${PO.replaceAll('\n', '\r\n')}`],
])('a browser gets the finished texts of the web app and the server: %s', (_, text) => {
  const translations = parseCatalogue(text.replace(/^#:.*\r?\n/gm, '')).entries
  const texts = forBrowsers(translations, parseCatalogue(PO).entries)
  expect(texts).toEqual({ 'verb\u0004Play': 'Reproducir "ya"', a: ['c', 'd'] })
})
