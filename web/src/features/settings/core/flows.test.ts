import { expect, test } from 'vitest'
import { inflow, type Sample, withSample } from './flows'

const sample = (second: number, telegram?: number, started_at = 'first'): Sample => ({
  at: second * 1_000,
  nodes: [
    telegram === undefined
      ? { id: 'nas' }
      : { id: 'nas', started_at, served: { memory: 0, disk: 0, nodes: 0, telegram } },
  ],
})

test.each<[string, Sample[], number]>([
  ['one reading has no rate', [sample(0, 500)], 0],
  ['a burst is spread', [sample(0, 500), sample(2, 508), sample(4, 508)], 2],
  ['an old burst is forgotten', [sample(0, 0), sample(2, 90), sample(12, 100)], 1],
  ['a restart begins again', [sample(0, 500), sample(2, 0, 'new'), sample(4, 6, 'new')], 3],
  ['a missed report changes nothing', [sample(0, 0), sample(2), sample(4, 4)], 1],
  ['a silent node gets nothing', [sample(0, 0), sample(2, 8), sample(4)], 0],
])('%s', (_, readings, chunks) => {
  expect(inflow(readings.reduce(withSample, []), 'nas', 'telegram')).toBe(chunks * 1024 * 1024)
})
