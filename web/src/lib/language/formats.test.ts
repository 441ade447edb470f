import { expect, test, vi } from 'vitest'
import { speak } from '@/testing/language'
import { formatMonth, formatSize, formatTaken } from '../format'
import { languageName } from '../language-name'
import { parseSize } from '../parse-size'
import { subtitlesOf } from '../subtitles'
import { onlyDigits } from './digits'
import { formatList } from './lists'
import { formatCount } from './numbers'
import { asHeading, firstSentence } from './sentences'

test('dates, numbers and lists follow the language, with Latin digits', () => {
  speak('es')
  expect(formatMonth('1998-07-03T12:00:00Z')).toBe('julio de 1998')
  expect(formatList(['Ana', 'Luis', 'Eva'])).toBe('Ana, Luis y Eva')
  speak('hi')
  expect(formatCount(100_000)).toBe('1,00,000')
  speak('ar')
  expect(formatTaken('1998-07-03T12:00:00Z')).toBe('3 يوليو 1998')
})

test.each([
  ['ru', '{number} ГБ', '1,5 ГБ'],
  ['ar', '{number} غ.ب', '\u20681.5\u2069 غ.ب'],
])('a size in %s can be read back', (tag, unit, written) => {
  speak(tag, { '{number} GB': unit })
  expect(formatSize(1.5 * 2 ** 30)).toBe(written)
  expect(parseSize(written)).toBe(1.5 * 2 ** 30)
})

test.each(['arab', 'arabext', 'deva', 'beng', 'thai', 'fullwide', 'mathmono'])(
  'digits of the system %s can be typed',
  (numberingSystem) => {
    expect(onlyDigits((9876543210).toLocaleString('en', { numberingSystem }))).toBe('9876543210')
  },
)

test('the languages of tracks are named in the language of the page', () => {
  speak('ru')
  const file = { id: 9, label: 'German (SDH)', language: 'de', language_name: 'German' }
  const [subtitle] = subtitlesOf([{ ...file, forced: false, url: '' }], undefined)
  expect(subtitle?.label).toBe('Немецкий (SDH)')
})

test('an old browser takes these names from the file of the language', () => {
  vi.spyOn(Intl, 'DisplayNames').mockImplementation(function () {
    throw new TypeError('not a constructor')
  })
  speak('ru', { 'language\u0004de': 'немецкий' })
  expect(['de', 'fr'].map(languageName)).toEqual(['Немецкий', 'fr'])
})

test.each([
  ['It needs 1.5 GB. Try again.', 'It needs 1.5 GB'],
  ['节点正忙。请重试。', '节点正忙'],
  ['नोड व्यस्त है। फिर कोशिश करें।', 'नोड व्यस्त है'],
])('the first sentence of "%s" is a heading', (text, heading) => {
  expect(asHeading(firstSentence(text))).toBe(heading)
})
