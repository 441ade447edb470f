import { expect, test } from 'vitest'
import { parsePreferences } from './preferences'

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

test('a television starts with large text, unless a person has chosen otherwise', () => {
  const lg = 'Mozilla/5.0 (Web0S; Linux/SmartTV) AppleWebKit/537.36 Chrome/79.0.3945.79'
  expect(defaults.textSize).toBe('normal')
  expect(parsePreferences(null, lg).textSize).toBe('large')
  expect(parsePreferences('{"textSize":"normal"}', lg).textSize).toBe('normal')
})
