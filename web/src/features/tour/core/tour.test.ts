import { expect, test } from 'vitest'
import { type Start, startOf } from './seeks'
import { StandMeter } from './stand'

const SIZE = 500_000_000
const seek = { part: 0.5, ago: 400 }
const start = (offset: number, age_ms: number, from: Start['from']): Start => ({
  offset,
  age_ms,
  from,
  node: 'node-1',
})

test('a seek has the source of the first stream at its place', () => {
  const own = start(249_700_000, 300, 'telegram')
  const others = [
    start(249_700_000, 9_000, 'disk'), // an earlier seek to this place
    start(0, 390, 'disk'), // the index
    start(250_100_000, 100, ''),
  ]
  expect(startOf(seek, SIZE, [...others, own])).toBe(own)
})

test('a stream that continues after the browser’s buffer has not brought the picture', () => {
  expect(startOf(seek, SIZE, [start(253_000_000, 100, 'telegram')])).toBeUndefined()
})

test('the picture stands while an element is loaded again', () => {
  const meter = new StandMeter(10, 0)
  for (const [second, now] of [
    [10.02, 20],
    [610, 40],
    [0, 300],
    [610, 600],
    [610.02, 840],
    [610.04, 860],
  ] as const)
    meter.note(second, now)
  expect(meter.longest).toBe(800)
})
