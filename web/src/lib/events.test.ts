import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { FakeNews } from '@/testing/fake-news'
import { speak } from '@/testing/language'
import { ApiError } from './api-error'
import { openLive } from './events'

let close: () => void
const onEvent = vi.fn()
const onConnected = vi.fn()
const onRefused = vi.fn()
const listen = vi.fn<(signal: AbortSignal) => Promise<Response>>()
const revision = vi.fn<(signal: AbortSignal) => Promise<string>>()
const options = { onEvent, onConnected, listen, revision, onRefused }

/** Time passes, and what came meanwhile is read. */
const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms)
const accepts = () => listen.mockImplementation(() => Promise.resolve(new FakeNews().answer))
const refuses = (why: Error) => listen.mockImplementation(() => Promise.reject(why))
const left = () => listen.mock.lastCall?.[0].aborted

beforeEach(async () => {
  vi.useFakeTimers()
  accepts()
  close = openLive(options)
  await pass()
})

afterEach(() => {
  close()
  vi.useRealTimers()
  vi.resetAllMocks()
  vi.restoreAllMocks()
})

function hide(hidden: boolean) {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(hidden)
  document.dispatchEvent(new Event('visibilitychange'))
}

test('tells news by kind, however they are cut on their way', async () => {
  const event = { action: 'removed', id: 5, file: 'Größe' }
  const text = `: hello\nid: 7\n\nid: 8\nevent: file\ndata: ${JSON.stringify(event)}\n\nevent: beat\ndata: {}\n\n`
  for (const byte of new TextEncoder().encode(text)) FakeNews.latest.send(Uint8Array.of(byte))
  FakeNews.latest.say('progress', { file_id: 5 })
  await pass()
  expect(onEvent.mock.calls).toEqual([
    ['file', event],
    ['progress', { file_id: 5 }],
  ])
  expect(onConnected).toHaveBeenLastCalledWith(true)
})

test('the label of a changed file is translated', async () => {
  speak('ru', { 'E{episode}': 'Серия {episode}' })
  FakeNews.latest.say('file', { file: { file_name: '', label: 'Dark · E2' } })
  await pass()
  expect(onEvent).toHaveBeenCalledWith('file', { file: { file_name: '', label: 'Dark · Серия 2' } })
})

test('a stream that breaks is opened again, later each time, and then reads anew', async () => {
  FakeNews.latest.end()
  await pass()
  expect(onConnected).toHaveBeenLastCalledWith(false)
  refuses(new ApiError(0, 'unreachable', ''))
  for (const [n, pause] of [1_000, 2_000, 4_000, 8_000, 8_000].entries()) {
    await pass(pause - 1)
    expect(listen).toHaveBeenCalledTimes(n + 1)
    await pass(1)
    expect(listen).toHaveBeenCalledTimes(n + 2)
  }
  expect(onEvent).not.toHaveBeenCalled()
  accepts()
  await pass(8_000)
  expect(onConnected).toHaveBeenLastCalledWith(true)
  expect(onEvent).toHaveBeenCalledWith('resync', {})
})

test('what came while the first one was refused is read anew, too', async () => {
  close()
  refuses(new ApiError(429, 'rate_limited', ''))
  close = openLive(options)
  await pass()
  accepts()
  await pass(1_000)
  expect(onEvent).toHaveBeenCalledWith('resync', {})
})

test('a stream of nobody is not opened again', async () => {
  refuses(new ApiError(401, 'unauthenticated', ''))
  FakeNews.latest.end()
  await pass(60_000)
  expect(listen).toHaveBeenCalledTimes(2)
})

test('a hidden tab ends its stream at once, and reads everything again when it is shown', async () => {
  hide(true)
  expect(left()).toBe(true)
  await pass(60_000)
  expect(listen).toHaveBeenCalledTimes(1)
  hide(false)
  await pass()
  expect(listen).toHaveBeenCalledTimes(2)
  expect(onEvent).toHaveBeenCalledWith('resync', {})
})

test('a stream over the limit is asked for when the server wants it, and says why', async () => {
  const full = new ApiError(429, 'rate_limited', '', undefined, 30)
  refuses(full)
  FakeNews.latest.end()
  await pass(1_000)
  expect(onRefused).toHaveBeenLastCalledWith(full)
  accepts()
  await pass(29_999)
  expect(listen).toHaveBeenCalledTimes(2)
  await pass(1)
  expect(listen).toHaveBeenCalledTimes(3)
  expect(onRefused).toHaveBeenLastCalledWith(undefined)
})

test('a stream that is silent for 40 s is dead; a beat is a sign of life', async () => {
  for (let beat = 0; beat < 4; beat++) {
    await pass(15_000)
    FakeNews.latest.say('beat', {})
    await pass()
  }
  await pass(39_999)
  expect(listen).toHaveBeenCalledTimes(1)
  const first = listen.mock.lastCall?.[0]
  await pass(1)
  expect(listen).toHaveBeenCalledTimes(2)
  expect(first?.aborted).toBe(true)
  expect(revision).not.toHaveBeenCalled()
  expect(onEvent).toHaveBeenCalledWith('resync', {})
})

test('a tab opened behind others has no stream until somebody sees it', async () => {
  close()
  hide(true)
  close = openLive(options)
  await pass(60_000)
  expect(listen).toHaveBeenCalledTimes(1)
  hide(false)
  await pass()
  expect(onEvent).toHaveBeenCalledWith('resync', {})
})

test('closing ends it', async () => {
  close()
  expect(left()).toBe(true)
  hide(true)
  hide(false)
  await pass(60_000)
  expect(listen).toHaveBeenCalledTimes(1)
})

describe.each([
  ['the whole answer', () => new Promise<Response>(() => undefined)],
  ['the body', () => Promise.resolve(new FakeNews({ held: true }).answer)],
])('behind a proxy that holds back %s', (_, held) => {
  const kinds = () => onEvent.mock.calls.map(([kind]) => kind as string)

  beforeEach(async () => {
    close()
    vi.clearAllMocks()
    listen.mockImplementation(held)
    revision.mockResolvedValue('1')
    close = openLive(options)
    await pass(5_000)
  })

  test('polling finds changes, and ends when the stream works again', async () => {
    expect(left()).toBe(true)
    await pass(100_000)
    expect(kinds()).toEqual(['resync'])
    expect(listen).toHaveBeenCalledTimes(4)
    expect(revision).toHaveBeenCalledTimes(21)
    revision.mockResolvedValue('2')
    await pass(5_000)
    expect(kinds()).toEqual(['resync', 'changed'])
    expect(onConnected).not.toHaveBeenCalledWith(false)

    accepts()
    await pass(30_000)
    revision.mockClear()
    FakeNews.latest.say('file', {})
    await pass(30_000)
    expect(kinds()).toEqual(['resync', 'changed', 'resync', 'file'])
    expect(revision).not.toHaveBeenCalled()
  })

  test('polling says whether the server answers, and waits as long as it asks', async () => {
    refuses(new ApiError(429, 'rate_limited', ''))
    await pass(60_000)
    expect(onConnected).not.toHaveBeenCalledWith(false)
    revision.mockClear().mockRejectedValueOnce(new ApiError(503, 'no_leader', '', undefined, 20))
    await pass(24_999)
    expect(onConnected).toHaveBeenLastCalledWith(false)
    expect(revision).toHaveBeenCalledTimes(1)
    await pass(1)
    expect(onConnected).toHaveBeenLastCalledWith(true)
  })

  test.each([
    ['a hidden tab', () => hide(true)],
    ['closing', () => close()],
  ])('%s ends the polling', async (_, end) => {
    end()
    await pass(60_000)
    expect(revision).toHaveBeenCalledTimes(1)
  })

  test('the end of the login ends the polling', async () => {
    revision.mockRejectedValue(new ApiError(401, 'session_revoked', ''))
    await pass(60_000)
    expect(revision).toHaveBeenCalledTimes(2)
  })
})
