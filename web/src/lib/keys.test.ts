import { expect, test } from 'vitest'
import { latinKey } from './keys'

test.each([
  ['л', 'KeyK', 'k'],
  ['Л', 'KeyK', 'K'],
  ['ن', 'KeyK', 'k'],
  ['ि', 'KeyF', 'f'],
  ['a', 'KeyQ', 'a'],
  ['é', 'KeyW', 'é'],
  [',', 'KeyM', ','],
  ['ж', 'Semicolon', 'ж'],
])('%s on %s counts as %s', (key, code, wanted) => expect(latinKey({ key, code })).toBe(wanted))
