import { expect, test } from 'vitest'
import { type Look, scriptOf, writeScript } from './subtitle-script'

const header = `[Script Info]\nPlayResX: 400\nPlayResY: 300
Style: Main,Rare,20,&H00FFFFFF,&H000000FF,&H00000000,&H00000000,0,0,0,0,100,100,0,0,1,2,0,2,0,30,10,1`
const script = (...texts: string[]) =>
  [
    header,
    ...texts.map((text) => `Dialogue: 0,0:00:01.00,0:01:02.50,Lost,,0,0,0,,${text}`),
    '',
  ].join('\n')
const look = { width: 800, height: 300, smallest: 0, size: 1, yellow: false, font: () => 'Arial' }
const written = (text: string, other?: Partial<Look>) =>
  writeScript(scriptOf([script(text)]), { ...look, ...other })

test('a dialogue in two windows counts once', () => {
  const { dialogues } = scriptOf([script('a', 'b'), script(), script('b', 'c')])
  expect(dialogues.map(({ line }) => line.at(-1))).toEqual(['a', 'b', 'c'])
  expect(dialogues[0]).toMatchObject({ from: 1, to: 62.5 })
})

test.each([
  ['{\\pos(100.5,50)}1, 2', '{\\pos(201,50)}1, 2'],
  ['{\\move(-1,2,3,4,500,600)}a', '{\\move(-2,2,6,4,500,600)}a'],
  [
    '{\\clip(2,m 1 1 l 3 3)\\p1}m 5 5 l 7 7{\\p0}9',
    '{\\clip(2,m 2 1 l 6 3)\\p1}m 10 5 l 14 7{\\p0}9',
  ],
  ['{\\clip(1,2,3,4)\\fnRare}a', '{\\clip(1,2,3,4)\\fnArial}a'],
])('%s keeps its place in a wider picture', (text, want) => {
  expect(written(text)).toContain(`,Main,,0,0,0,,${want}`)
})

test('size, colour and margins change dialogue, and no signs', () => {
  const text = written('Hello', { smallest: 30, size: 2, yellow: true })
  expect(text).toMatch(/Main,Arial,20,&H00FFFFFF,.*,0,60,10,1\n/)
  expect(text).toMatch(/Main\{spoken\},Arial,60,&H006BE6FF,.*,16,60,10,1\n/)
  expect(text).toContain('Main{spoken},,0,0,0,,Hello')
})

test('syllables change their colour in turn', () => {
  expect(written('{\\i1\\k50}la{\\kf100\\c&H00FF00&}li')).toContain(
    '{\\r\\i1\\c&H0000FF&\\t(0,1,\\c&HFFFFFF&)}la{\\r\\i1\\c&H00FF00&\\c&H0000FF&\\t(500,1501,\\c&H00FF00&)}li',
  )
})
