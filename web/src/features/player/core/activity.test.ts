import { expect, test } from 'vitest'
import { ActivityReporter } from './activity'
import { type Playback, startOf } from './playback'

const MOVING: Playback = {
  ...startOf(600, 0),
  step: 'here',
  waiting: false,
  time: 50,
  buffered: 50,
}
const seek = (time: number) => ({ waiting: true, time, from: time })

test.each<[string, Partial<Playback>[], string]>([
  ['a start', [startOf(600, 40), {}], 'loading playing stopped'],
  ['a stall', [{}, { waiting: true }, { waiting: true, step: 'lost' }], 'playing stalled stopped'],
  ['a slow decoder', [{ waiting: true, buffered: 90 }], 'playing stopped'],
  ['a pause', [{}, { playing: false }], 'playing paused stopped'],
  ['seeks', [seek(100), seek(100), seek(200), seek(200)], 'loading playing loading stopped'],
  ['the end', [{}, { ended: true, playing: false }], 'playing stopped'],
  ['a song that is loaded ahead', [{ playing: false }], ''],
  ['a film that the browser has not started', [{ playing: false }], 'paused stopped'],
  ['twenty seconds', Array.from({ length: 20 }, () => ({})), 'playing playing stopped'],
])('the reports of %s', (name, seconds, wanted) => {
  const sent: string[] = []
  let now = 0
  const reporter = new ActivityReporter(
    !name.includes('song'),
    (activity) => Promise.resolve(sent.push(activity)),
    () => now,
  )
  for (const state of seconds) {
    now += 1_000
    reporter.tick({ ...MOVING, ...state })
  }
  reporter.stop()
  expect(sent.join(' ')).toBe(wanted)
})

test('a waiting player asks each second, but only after an answer', async () => {
  const answers: (() => void)[] = []
  const reporter = new ActivityReporter(true, () => new Promise<void>((done) => answers.push(done)))
  const waiting = { ...MOVING, waiting: true }
  reporter.tick(waiting)
  reporter.tick(waiting)
  expect(answers).toHaveLength(1)
  answers[0]?.()
  await Promise.resolve()
  reporter.tick(waiting)
  expect(answers).toHaveLength(2)
})
