import { expect, test } from 'vitest'
import { parsePreferences, prefer, preferences, preferViewer } from './preferences'

const defaults = parsePreferences(null, '')

test.each(['', 'null', '7', '{"theme":', '{"theme":"pink","searches":"x"}', '[]'])(
  'the stored text %j gives the defaults',
  (text) => expect(parsePreferences(text, '')).toEqual(defaults),
)

test('what is valid is kept', () => {
  expect(parsePreferences('{"theme":"dark","searches":["a",1]}', '')).toEqual({
    ...defaults,
    theme: 'dark',
    searches: ['a'],
  })
})

test('a television gets the TV layout, also with older preferences, until a person chooses', () => {
  expect(defaults.layout).toBe('desktop')
  expect(parsePreferences('{"textSize":"large"}', 'Tizen 6.0').layout).toBe('tv')
  expect(parsePreferences('{"layout":"desktop"}', 'Tizen 6.0').layout).toBe('desktop')
})

test('a television starts with large text, unless a person has chosen otherwise', () => {
  const lg = 'Mozilla/5.0 (Web0S; Linux/SmartTV) AppleWebKit/537.36 Chrome/79.0.3945.79'
  expect(defaults.textSize).toBe('normal')
  expect(parsePreferences(null, lg).textSize).toBe('large')
  expect(parsePreferences('{"textSize":"normal"}', lg).textSize).toBe('normal')
})

test('what a version without profiles has stored belongs to the person, and to no profile', () => {
  const old = { theme: 'dark', searches: ['tide'], searcher: 7 }
  preferences.set(parsePreferences(JSON.stringify(old), ''))
  preferViewer('7')
  expect(preferences.get()).toMatchObject({ theme: 'dark', searches: ['tide'] })
  preferViewer('7/12')
  expect(preferences.get()).toMatchObject({ theme: 'dark', searches: [] })
  prefer({ searches: ['fox'] })
  preferences.set(parsePreferences(JSON.stringify(preferences.get()), ''))
  preferViewer('7')
  expect(preferences.get().searches).toEqual(['tide'])
  preferViewer('7/12')
  expect(preferences.get().searches).toEqual(['fox'])
})

test('preferences with tracks for folders open without them', () => {
  const own = { searches: ['tide'], tracks: [{ folder: 3, subtitle: null }] }
  const read = parsePreferences(JSON.stringify({ ...own, others: [own] }), '')
  expect(read).toEqual({ ...defaults, searches: ['tide'], others: [{ searches: ['tide'] }] })
})

test('a logout deletes the searches of all viewers', () => {
  preferences.set({ ...defaults, viewer: '7', owner: '7', searches: ['tide'] })
  preferViewer('7/12')
  prefer({ searches: ['fox'] })
  preferViewer(undefined)
  expect(JSON.stringify(preferences.get())).not.toMatch(/tide|fox|owner/)
})
