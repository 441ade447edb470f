import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { ApiError, unreachable } from '@/lib/api-error'
import * as http from '@/lib/http'
import { preferViewer } from '@/lib/preferences'
import { forgetSession, forgetViewer } from '@/lib/session'
import { shownViewer } from '@/lib/viewer'
import { aFile } from '@/testing/fixtures'
import { progressSaved, saveProgress, withUnsent } from './save-progress'

const at = '2026-01-01T20:00:00.000Z'
/** The server fails with this while it is set. */
let failure: ApiError | undefined
/** The id of the place that the server has; 0 = none. */
let stored: number
let tries: number
let got: Schemas['SaveProgress'][]

/** The page is loaded again, or its viewer changes. Only the browser's storage stays. */
function openAs(viewer: string) {
  preferViewer(viewer)
  forgetViewer()
  shownViewer.set(viewer)
}

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
const positions = () => got.map(({ position }) => position)

beforeEach(() => {
  vi.useFakeTimers()
  ;[failure, stored, tries, got] = [undefined, 1, 0, []]
  vi.spyOn(http, 'call').mockImplementation((_, input) => {
    const { body } = input as { body: Schemas['SaveProgress'] }
    tries++
    if (failure) return Promise.reject(failure)
    if (!body.keepalive) got.push(body)
    return Promise.resolve({ id: stored, position: body.position, updated_at: at })
  })
  openAs('7')
})
afterEach(() => void vi.useRealTimers())

async function saveInOutage(id: number, position: number, why = unreachable()) {
  failure = why
  saveProgress(id, { position, at })
  await wait(0)
  failure = undefined
}

test('a place that arrives is sent once', async () => {
  saveProgress(1, { position: 5, at })
  await wait(60_000)
  await progressSaved()
  expect(positions()).toEqual([5])
})

test('a place is sent again, later each time', async () => {
  failure = unreachable()
  saveProgress(1, { position: 5, at })
  for (const [ms, want] of [
    [999, 1],
    [1, 2],
    [1_999, 2],
    [1, 3],
  ] as const) {
    await wait(ms)
    expect(tries).toBe(want)
  }
})

test('a place is not sent again before the server wants it', async () => {
  await saveInOutage(1, 5, new ApiError(429, 'rate_limited', '', undefined, 30))
  await wait(29_000)
  expect(positions()).toEqual([])
  await wait(1_000)
  expect(positions()).toEqual([5])
})

test('a newer place goes at once, and replaces the one that waits', async () => {
  await saveInOutage(1, 5)
  saveProgress(1, { position: 6, at })
  await wait(60_000)
  expect(positions()).toEqual([6])
})

test('unsent places survive a reload, with their time, the oldest first', async () => {
  await saveInOutage(2, 204)
  await saveInOutage(1, 48)
  openAs('7')
  await progressSaved()
  expect(got).toEqual(
    [204, 48].map((position) => ({ position, at, viewer: '7', server_time: true })),
  )
})

test.each([
  [404, 'not_found', []],
  [404, 'unknown', [5]],
  [403, 'login_locked', [5]],
  [403, 'forbidden', [5]],
] as const)('after the answer %d %s, these places are sent: %j', async (status, code, want) => {
  await saveInOutage(1, 5, new ApiError(status, code, ''))
  await wait(60_000)
  expect(positions()).toEqual(want)
})

test.each([
  ['2026-01-01T19:00:00.000Z', 204],
  ['2026-01-01T21:00:00.000Z', 48],
])('with an unsent place, a file that the server has from %s starts at %d', async (time, want) => {
  await saveInOutage(1, 204)
  expect(withUnsent(aFile(1, { start_at: 48, progress_updated: time })).start_at).toBe(want)
})

test('a report that comes after a switch stays that of the viewer who has watched', async () => {
  openAs('7/12')
  saveProgress(1, { position: 5, at }, '7')
  await progressSaved()
  openAs('7')
  await progressSaved()
  expect(got).toEqual([{ position: 5, at, viewer: '7', server_time: true }])
})

test('a place waits for its own viewer', async () => {
  await saveInOutage(1, 5)
  openAs('7/12')
  await progressSaved()
  expect(got).toEqual([])
  openAs('7')
  await progressSaved()
  expect(positions()).toEqual([5])
})

test('a logout deletes the places of all viewers, and another tab stores no new one', async () => {
  await saveInOutage(1, 5)
  openAs('7/12')
  await saveInOutage(1, 6)
  forgetSession()
  shownViewer.set('7')
  await saveInOutage(1, 7)
  expect(Object.keys(localStorage)).toEqual(['teleplay-preferences'])
})

test('a browser without storage keeps places while the page is open', async () => {
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  await saveInOutage(1, 5)
  await wait(1_000)
  expect(positions()).toEqual([5])
})

test.each([
  ['still has a place', 1, [5, 15]],
  ['was marked as unwatched since', 0, [5]],
])('the last report of a closed page, for a film that %s', async (_, id, want) => {
  saveProgress(1, { position: 5, at })
  await wait(0)
  await saveInOutage(1, 15)
  stored = id
  openAs('7')
  await progressSaved()
  expect(positions()).toEqual(want)
})

test.each([
  ['still away', unreachable()],
  ['back', undefined],
])(
  'an unsent end goes before a second viewing that begins while the server is %s',
  async (_, then) => {
    failure = unreachable()
    saveProgress(1, { position: 600, completed: true, at })
    await wait(0)
    failure = then
    saveProgress(1, { position: 3, at })
    expect(withUnsent(aFile(1)).start_at).toBe(3)
    await wait(0)
    failure = undefined
    await wait(60_000)
    expect(positions()).toEqual([600, 3])
  },
)
