import { expect, test } from 'vitest'
import { speak } from '@/testing/language'
import { translateAnswer } from './answers'

const size = { key: '{number} GB', values: { number: 1.5 } }
const text = { key: '{count} file needs {size}.', values: { count: 2, size } }
const keep = () => ({ problem: 'English', problem_text: text })
const sentence = { [text.key]: ['one', '{count} файлам нужно {size}.', 'many'] }

test('each sentence with a Text is translated, at any depth', () => {
  speak('ru', { ...sentence, [size.key]: '{number} ГБ' })
  const answer = { keeps: [keep()], notes: ['a', 'b'], notes_text: [{ key: 'new' }, size] }
  expect(translateAnswer(answer)).toMatchObject({
    keeps: [{ problem: '2 файлам нужно 1,5 ГБ.' }],
    notes: ['a', '1,5 ГБ'],
  })
})

test('a sentence stays English if a part has no translation, or it comes without its key', () => {
  speak('ru', sentence)
  expect(translateAnswer([keep(), { problem: 'Old' }])).toEqual([keep(), { problem: 'Old' }])
})

test('names are isolated, but not the sentences within a sentence', () => {
  speak('ar', { '{first} {name}': '{first} {name}', Busy: 'Telegram مشغول' })
  const detail_text = { key: '{first} {name}', values: { first: { key: 'Busy' }, name: 'Ann' } }
  expect(translateAnswer({ detail: '', detail_text }).detail).toBe('Telegram مشغول \u2068Ann\u2069')
})

test('the names that the server makes up are translated, and those of users stay', () => {
  speak('ru', { 'Watch later': 'Позже', 'Part {number}': 'Часть {number}' })
  const lists = ['watch_later', 'playlist'].map((kind) => ({ kind, name: 'Watch later' }))
  expect(translateAnswer(lists).map(({ name }) => name)).toEqual(['Позже', 'Watch later'])
  const files = [2, null].map((part) => ({ file_name: '', label: 'Dune Part 2', work: { part } }))
  expect(translateAnswer(files).map(({ label }) => label)).toEqual(['Dune Часть 2', 'Dune Part 2'])
})

test('the name of a kept episode is translated', () => {
  speak('ru', { 'E{episode}': 'Серия {episode}' })
  const keeps = ['file', 'folder'].map((kind) => ({ kind, name: 'Dark · E2', stored: 0 }))
  expect(translateAnswer(keeps).map(({ name }) => name)).toEqual(['Dark · Серия 2', 'Dark · E2'])
})
