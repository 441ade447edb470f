import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { speak } from '@/testing/language'
import { translationsOf } from '../../../scripts/languages'
import { plural, t, tIn } from './translate'

const files = (n: number) => plural(n, '{count} file', '{count} files')

test('the Russian translation has the right forms for 1, 2, 5 and 21', () => {
  speak('ru', translationsOf('ru'))
  expect([1, 2, 5, 21].map(files)).toEqual(['1 файл', '2 файла', '5 файлов', '21 файл'])
})

test.each([
  ['ar', 'abcdef', [0, 1, 2, 3, 11, 100], 'abcdef'],
  ['es', 'ab', [1, 0, 2, 1_000_000], 'abbb'],
  ['hi', 'ab', [0, 1, 2], 'aab'],
  ['zh', 'a', [1, 2], 'aa'],
])('the plural forms of %s are in the order of CLDR', (tag, forms, counts, taken) => {
  speak(tag, { '{count} file': Array.from(forms) })
  expect(counts.map(files).join('')).toBe(taken)
})

test('a text without a translation is English, with the English plural', () => {
  speak('ru', { Series: 'Сериалы', 'one series\u0004Series': 'Сериал' })
  expect([t('Series'), tIn('one series', 'Series')]).toEqual(['Сериалы', 'Сериал'])
  expect([tIn('other', 'Series'), files(21)]).toEqual(['Series', '21 files'])
})

test('only a count has groups of digits, and a value is never a placeholder', () => {
  const values = { name: '{year} $&', year: 2024 }
  expect(plural(2024, '{count}', '{count} {name} {year}', values)).toBe('2,024 {year} $& 2024')
})

test('a name does not disturb the direction of its sentence', () => {
  const hello = (name: string) => t('Hello {name}!', { name })
  expect([hello('Ann'), hello('ليلى')]).toEqual(['Hello Ann!', 'Hello \u2068ليلى\u2069!'])
  speak('ar', { 'Hello {name}!': 'مرحبا {name}!' })
  expect(hello('Ann')).toBe('مرحبا \u2068Ann\u2069!')
})

test('an element stands where the translation has its placeholder', () => {
  speak('hi', { 'Send {command}': '{command} भेजें' })
  const sentence = t('Send {command}', { command: createElement('code', null, '/web') })
  expect(renderToStaticMarkup(sentence)).toBe('<code>/web</code> भेजें')
})

test('the types demand exactly the placeholders of a text', () => {
  // @ts-expect-error -- the value is missing
  expect(t('Hello {name}!')).toBe('Hello {name}!')
  // @ts-expect-error -- the text has no title
  expect(t('Hello {name}!', { name: 'Ann', title: '' })).toBe('Hello Ann!')
})

test('Russian starts a film and an episode with the same verb', () => {
  speak('ru', translationsOf('ru'))
  expect(t('Play {episode}', { episode: '' })).toContain(tIn('a film', 'Play'))
})
