import { expect, test } from 'vitest'
import { speak } from '@/testing/language'
import { sayDay } from '../format'
import { authTexts } from './auth'
import { commonTexts } from './common'
import { dialogTexts } from './library'
import { linkTexts } from './links'
import { profileTexts } from './profiles'
import { sectionTexts } from './sections'
import { accountTexts, settingsTexts } from './settings'
import { uploadTexts } from './upload'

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

test('only a date fills the placeholder for a date', () => {
  speak('ru', { 'Created {date}': 'Создан {date}', 'Works until {date}': 'До {date}' })
  const now = new Date('2024-05-05T12:00')
  expect(
    [5, 4, 3].map((day) => sayDay(accountTexts.created, `2024-05-0${day}T12:00`, now)),
  ).toEqual(['Created today', 'Created yesterday', 'Создан 3 мая'])
  expect(sayDay(linkTexts.until, '2024-05-04T12:00', now)).toBe('До 4 мая')
})

test('a person without a name gets sentences without one', () => {
  expect(authTexts.link.logInAs(undefined)).toBe('Log in')
  expect(settingsTexts.openingHint(undefined)).toContain('only you use this')
})

test('one folder and several have their own sentences', () => {
  speak('ru', {
    '{name} sees only what is in {folder}, whatever its rating.': 'в папке {folder}',
    '{name} sees only what is in {folders}, whatever its rating.': 'в папках {folders}',
  })
  expect(profileTexts.childSees('Mia', ['A'], null)).toBe('в папке “A”')
  expect(profileTexts.childSees('Mia', ['A', 'B'], null)).toBe('в папках “A” и “B”')
})

test('21 changed files do not get the sentence for one', () => {
  speak('ru', {
    '1 file differs from the one in your library. If you replace it, the old file goes to the trash.':
      'его',
    '{count} file differs from those in your library. If you replace them, the old files go to the trash.':
      ['их', 'few', 'many'],
  })
  expect([1, 21].map(uploadTexts.changed)).toEqual(['его', 'их'])
})
