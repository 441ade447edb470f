import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { prefer, preferences } from '@/lib/preferences'
import { aFile, aPlan } from '@/testing/fixtures'
import { fakeTextTracks, open, saved } from '@/testing/player'
import { answer, hanging, server } from '@/testing/server'
import { tryRate } from '../api/try-rate'
import '../engine/automatic'
import { remembered } from '../engine/ladder'
import { player } from '../engine/player'

vi.mock('../api/try-rate', { spy: true })

const DOWN = 'The connection is slow, so the film plays in a lower quality.'
const UP = 'The connection is better, so the quality goes up.'

const work = {
  id: 9,
  kind: 'film',
  title: 'Harbour',
  year: null,
  backdrop_url: null,
  role: 'version',
  season: null,
  episode: null,
  part: null,
  label: '',
} as const

/** A film of ten minutes with so many Mbit/s. */
const aFilm = (id: number, mbit: number) =>
  aFile(id, { work, duration: 600, file_size: mbit * 75e6, thumbnail_url: '/api/thumbnail/1' })
const FILM = aFilm(1, 3)
const WHOLE = { size: FILM.file_size, ranges: [{ start: 0, end: FILM.file_size }] }

const withSmaller = (...files: Schemas['File'][]) =>
  answer('GET /api/files/{id}/versions', {
    versions: [FILM, ...files].map((file) => ({
      file,
      name: null,
      resolution: `${file.id}p`,
      languages: [],
      same_cut: true,
      smaller: file !== FILM,
    })),
  })
const withCache = (cached: Partial<Schemas['Cached']>) =>
  answer('GET /api/files/{id}/cached', { ...WHOLE, telegram: true, rate: 0, ...cached })
const withQualities = answer('GET /api/files/{id}/playback-plan', ({ query }) => {
  const quality = query.get('quality')
  const qualities = [
    { height: 480, bitrate: 1_500_000 },
    { height: 360, bitrate: 700_000 },
  ]
  return aPlan([quality ? `picture ${quality}-stereo0` : 'direct'], { qualities })
})

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
  vi.spyOn(HTMLMediaElement.prototype, 'canPlayType').mockImplementation((type) =>
    type.includes('mpegurl') ? 'maybe' : '',
  )
  server.use(withCache({}), withQualities)
})

afterEach(() => {
  vi.useRealTimers()
  prefer({ quality: undefined, slowLine: undefined })
  remembered.version = undefined
})

/** Waits for what changes nothing on the page. The interval of waitFor stands still here. */
async function until(holds: () => unknown) {
  while (!holds()) await act(() => new Promise((resolve) => setTimeout(resolve)))
}

async function watch(file = FILM, search = '') {
  const film = await open(file, search)
  const { media } = film
  await waitFor(() => expect(media).toHaveAttribute('data-step'))
  await until(() => player.state.get().supply)
  await act(() => player.current.get()?.film?.known)
  await vi.dynamicImportSettled()
  const put = (values: object) => {
    for (const [name, value] of Object.entries(values))
      Object.defineProperty(media, name, { value, configurable: true })
  }
  put({ videoWidth: 1280, webkitAudioDecodedByteCount: 1, networkState: media.NETWORK_LOADING })
  const begins = () => {
    const { time } = player.state.get()
    film.opens()
    film.play()
    film.at(time)
    put({ readyState: 3 })
  }
  begins()
  /** Plays some seconds. In each of them, `gain` seconds of the film arrive. */
  const runs = async (seconds: number, gain: number) => {
    for (let n = 0; n < seconds; n++) {
      const time = media.currentTime + gain
      put({ buffered: { length: 1, start: () => 0, end: () => time + 1 } })
      film.at(time)
      await act(() => vi.advanceTimersByTimeAsync(1_000))
    }
  }
  return { ...film, put, begins, runs }
}

const gets = (media: HTMLElement, part: string) =>
  waitFor(() => expect(media.getAttribute('src')).toContain(part))

test('a slow line gets a quality that fits after some seconds, and the next film starts in it', async () => {
  const { media, runs } = await watch()
  await runs(5, 2 / 3)
  expect(screen.queryByText(DOWN)).toBeNull()
  await runs(1, 2 / 3)
  await gets(media, '/480-stereo0/')
  expect(screen.getByText(DOWN)).toBeInTheDocument()

  cleanup()
  const next = await open(aFilm(5, 3))
  expect(next.media.getAttribute('src') ?? '').not.toContain('/api/stream')
  await gets(next.media, '/5/converted/480-stereo0/')
})

test.each([
  ['was measured seven hours ago', { at: Date.now() - 7 * 3_600_000, node: '' }],
  ['leads to another node', { at: Date.now(), node: 'https://cabin.example' }],
])('a line that %s is forgotten', async (_, when) => {
  prefer({ slowLine: { rate: 1e6, ...when } })
  expect((await watch()).media).toHaveAttribute('data-step', 'direct')
  expect(preferences.get().slowLine).toBeUndefined()
})

test.each([
  ['a fast line', 1, {}, undefined],
  ['an outage', 0, {}, undefined],
  ['a slow line to Telegram', 0.5, { ranges: [], rate: 190_000 }, undefined],
  ["the person's choice of the original", 0.5, {}, 'original' as const],
])('%s converts nothing', async (_, gain, cached, quality) => {
  prefer({ quality })
  server.use(withCache(cached))
  const { media, runs } = await watch()
  await runs(7, gain)
  expect(screen.queryByText(DOWN)).toBeNull()
  expect(media).toHaveAttribute('data-step', 'direct')
  expect(preferences.get().slowLine).toBeUndefined()
})

test.each([
  ["the viewer's line", {}],
  ['the line to Telegram', { ranges: [], rate: 250_000 }],
])('if %s is slow, a smaller version plays, and is no choice', async (_, cached) => {
  server.use(withSmaller(aFilm(2, 2.2), aFilm(3, 1), aFilm(4, 0.5)), withCache(cached))
  const { media, runs, begins, pause, user, router } = await watch()
  await runs(6, 2 / 3)
  await gets(media, '/api/stream/3')
  const ids: string[] = []
  server.events.on('request:start', ({ request }) => {
    if (request.url.endsWith('/progress')) ids.push(new URL(request.url).pathname)
  })
  begins()
  await runs(3, 1)
  pause()
  await until(() => saved.at(-1)?.other_version)
  expect(saved.at(-1)).toMatchObject({ position: expect.closeTo(7) as number })
  expect(new Set(ids)).toEqual(new Set(['/api/files/1/progress']))
  expect(router.state.location.pathname).toBe('/watch/1')

  await user.click(await screen.findByRole('button', { name: 'Quality' }))
  expect(screen.getByRole('menuitemradio', { checked: true })).toHaveTextContent('Automatic')
  await user.click(screen.getByRole('menuitemradio', { name: 'Original' }))
  await gets(media, '/api/stream/1')
})

test('a version that the person has chosen is converted, and not replaced', async () => {
  server.use(withSmaller(aFilm(3, 1)))
  remembered.version = FILM.id
  const { media, runs } = await watch()
  await runs(6, 2 / 3)
  await gets(media, '/1/converted/480-stereo0/')
})

test('a converter that comes after the start of the film is used', async () => {
  server.use(answer('GET /api/files/{id}/playback-plan', aPlan(['direct'])))
  const { media, runs } = await watch()
  server.use(withQualities)
  await runs(6, 2 / 3)
  await gets(media, '/480-stereo0/')
})

test('a film keeps its version while its subtitles have a delay', async () => {
  const url = '/api/subtitles/2/for/1'
  const start = fakeTextTracks()
  server.use(
    withSmaller(aFilm(3, 1)),
    answer('GET /api/files/{id}/subtitles', [
      { id: 2, label: 'German', language: 'de', forced: false, url },
    ]),
    http.get(url, () => HttpResponse.text('WEBVTT\n')),
  )
  const { media, runs } = await watch()
  await waitFor(() => expect(player.film.get().subtitles).toHaveLength(1))
  fireEvent.keyDown(document.body, { key: 'c' })
  await waitFor(() => expect(start()).toBe(10))
  act(() => player.current.get()?.film?.subtitles.delayBy(1))
  await runs(6, 2 / 3)
  await gets(media, '/1/converted/480-stereo0/')
})

test('a smaller version is not converted to a quality with a higher bitrate', async () => {
  server.use(withSmaller(aFilm(3, 1)), withCache({ ranges: [], rate: 250_000 }))
  const { media, runs, begins } = await watch()
  await runs(6, 2 / 3)
  await gets(media, '/api/stream/3')
  await act(() => player.current.get()?.film?.known)
  begins()
  await runs(65, 1)
  expect(screen.queryByText(UP)).toBeNull()
  expect(media).toHaveAttribute('data-step', 'direct')
})

test('a step that does not play is taken back', async () => {
  prefer({ slowLine: { rate: 2e6, node: '', at: Date.now() } })
  server.use(withSmaller(aFilm(3, 1)))
  const { media } = await open(FILM)
  for (const [fails, next] of [
    ['/api/stream/3', '/1/converted/480-stereo0/'],
    ['/1/converted/480-stereo0/', '/api/stream/1'],
  ] as const) {
    await gets(media, fails)
    await act(() => player.current.get()?.film?.known)
    act(() => player.current.get()?.engine.send({ type: 'denied', failure: undefined }))
    await act(() => vi.advanceTimersByTimeAsync(1_000))
    await gets(media, next)
  }
})

test('two stalls in cached parts step down without a question', async () => {
  const { media, at, fire } = await watch()
  for (const time of [10, 20]) {
    at(time)
    fire('waiting', 'playing')
  }
  await gets(media, '/480-stereo0/')
  expect(screen.queryByText(/too slowly/)).toBeNull()
})

test('a line that is fast twice in a row gets the original again', async () => {
  prefer({ slowLine: { rate: 2e6, node: '', at: Date.now() } })
  for (const rate of [9e6, 2e6, 9e6, 9e6]) vi.mocked(tryRate).mockResolvedValueOnce(rate)
  const { media, runs } = await watch()
  expect(media).toHaveAttribute('data-step', 'picture')
  await runs(119, 1)
  expect(screen.queryByText(UP)).toBeNull()
  await runs(1, 1)
  await screen.findByText(UP)
  await gets(media, '/api/stream/1')
  expect(preferences.get().slowLine).toBeUndefined()
})

const KEYFRAMES = 'GET /api/files/{id}/keyframes'
const keyframes = { times: [96.1, 108.1, 203.1], offsets: [1_000, 2_000, 3_000] }

test('the timeline and the skip keys go to keyframes, and a step of one frame does not', async () => {
  server.use(answer(KEYFRAMES, keyframes), withCache({ ranges: [] }))
  const { media, user } = await watch()
  await until(() => player.current.get()?.film?.keyframes.times.length)
  const bar = screen.getByRole('slider', { name: 'Seek' })
  fireEvent.input(bar, { target: { value: 100 } })
  fireEvent.change(bar)
  expect(media.currentTime).toBe(96.1)
  expect(bar).toHaveValue('96.1')
  await user.keyboard('l')
  expect(media.currentTime).toBe(108.1)
  await user.keyboard(',')
  expect(media.currentTime).toBeCloseTo(108.1 - 1 / 24)
})

test.each([
  ['a resume goes to the keyframe before', answer(KEYFRAMES, keyframes), '', '#t=96.1'],
  ['a link with a time is exact', answer(KEYFRAMES, keyframes), '?t=104', '#t=104'],
  ['a resume does not wait for the index', hanging(KEYFRAMES), '', '#t=105'],
])('%s', async (_, handler, search, want) => {
  server.use(handler, withCache({ ranges: [] }))
  // A busy machine must not end the wait for an answer that comes.
  if (want === '#t=96.1')
    vi.spyOn(await import('@/lib/pause'), 'pause').mockReturnValue(new Promise(() => undefined))
  await gets((await open({ ...FILM, start_at: 105 }, search)).media, want)
})
