import { expect, test } from 'vitest'
import { speak } from '@/testing/language'
import { authTexts } from './auth'
import { commonTexts } from './common'
import { dialogTexts } from './library'
import { sectionTexts } from './sections'

test('a name and a number of items have their own sentences', () => {
  speak('ru', {
    'Delete “{name}”?': 'Удалить «{name}»?',
    'Delete {count} item?': ['{count} объект?', '{count} объекта?', '{count} объектов?'],
  })
  expect(['21', 2, 5, 21].map(dialogTexts.deleteTitle)).toEqual([
    'Удалить «21»?',
    '2 объекта?',
    '5 объектов?',
    '21 объект?',
  ])
})

test('what people copy has no invisible marks in a right-to-left language', () => {
  speak('ar')
  expect(authTexts.shownCode.send('@bot', '123456')).toContain('`/login 123456`')
  expect(commonTexts.notCopied('secret')).toMatch(/ secret$/)
})

test('the months of a list follow the language', () => {
  expect(sectionTexts.name('2024-09', 'added')).toBe('Sep 2024')
  speak('zh')
  expect(sectionTexts.name('2024-09', 'added')).toBe('2024年9月')
})
