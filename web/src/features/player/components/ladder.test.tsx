import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { Plan } from '@/lib/plan'
import { prefer } from '@/lib/preferences'
import { aFile, aPlan } from '@/testing/fixtures'
import { open, stream } from '@/testing/player'
import { answer, failing, failure, hanging, server } from '@/testing/server'
import { remembered } from '../engine/ladder'
import { player } from '../engine/player'

const PLAN = 'GET /api/files/{id}/playback-plan'
const ALL = ['direct', 'container copy-copy0', 'sound copy-stereo0', 'picture 1080-stereo0']
const sendBeacon = vi.fn()

// The browser of these tests plays HLS itself, as Safari does. e2e/converting.spec.ts tests hls.js.
beforeEach(() => {
  vi.spyOn(HTMLMediaElement.prototype, 'canPlayType').mockImplementation((type) =>
    type.includes('mpegurl') ? 'maybe' : '',
  )
  sendBeacon.mockClear()
  navigator.sendBeacon = (url) => String(url).includes('/playing?') || Boolean(sendBeacon(url))
})

afterEach(() => {
  remembered.faults = []
  prefer({ quality: undefined })
})

/** Opens a film, and plays it at a second after its plan has come. */
async function playing(plan: Plan | ((query: URLSearchParams) => Plan), time = 0) {
  server.use(answer(PLAN, ({ query }) => (typeof plan === 'function' ? plan(query) : plan)))
  const film = await open(aFile(1, { thumbnail_url: '/api/thumbnail/1' }))
  await waitFor(() => expect(film.media).toHaveAttribute('data-step'))
  Object.defineProperty(film.media, 'videoWidth', { value: 1280, configurable: true })
  Object.defineProperty(film.media, 'webkitAudioDecodedByteCount', { value: 1, configurable: true })
  film.opens()
  film.play()
  film.at(time)
  // Its time stands still, which would count as stuck if it had enough data.
  Object.defineProperty(film.media, 'readyState', { value: 2 })
  return film
}

/** Waits until the element has a version, or the file itself, from a second on. */
const gets = (media: HTMLElement, version: string, time: number) =>
  waitFor(() => expect(media.getAttribute('src')).toMatch(RegExp(`/${version}.*#t=${time}$`)))

const silence = (media: HTMLElement) =>
  Object.defineProperty(media, 'webkitAudioDecodedByteCount', { value: 0 })

const countFrames = (media: HTMLElement, totalVideoFrames: number) =>
  Object.assign(media, { getVideoPlaybackQuality: () => ({ totalVideoFrames }) })

test('direct play does not wait for the plan', async () => {
  server.use(hanging(PLAN))
  const { media } = await open(aFile(1))
  expect(media).toHaveAttribute('src', '/api/stream/1')
})

test('a film plays directly if its plan fails', async () => {
  server.use(failing(PLAN, 500, 'internal'))
  const { media } = await open(aFile(1, { mime_type: 'video/x-msvideo' }))
  await waitFor(() => expect(media).toHaveAttribute('data-step', 'direct'))
  expect(media.getAttribute('src')).toMatch(/^\/api\/stream\/1/)
})

test('the first step of the plan replaces direct play, and ends with the film', async () => {
  const { media } = await playing(aPlan(['sound copy-stereo0']))
  expect(media).toHaveAttribute('data-step', 'sound')
  const viewer = /copy-stereo0\/index.m3u8.*(viewer=[\w-]+)/.exec(media.src)?.[1] ?? 'none'
  expect(sendBeacon).not.toHaveBeenCalled()
  fireEvent(window, new Event('pagehide'))
  act(() => player.stop())
  const stop = [expect.stringMatching(`^/api/files/1/converted/stop.*${viewer}`) as string]
  expect(sendBeacon.mock.calls).toEqual([stop, stop])
})

test('a film without sound continues with converted sound, and the next one starts so', async () => {
  const { media, at } = await playing(aPlan(ALL))
  silence(media)
  at(1.5)
  await gets(media, 'copy-stereo0', 1.5)
  await screen.findByText('This browser played no sound, so TelePlay converts the film now.')
  cleanup()
  expect((await playing(aPlan(ALL))).media).toHaveAttribute('data-step', 'sound')
})

test('a failure before the plan has come leads to the next step too', async () => {
  let send: (answer: Response) => void = () => undefined
  const late = new Promise<Response>((resolve) => (send = resolve))
  server.use(http.get('/api/files/1/playback-plan', () => late))
  const { media, play, at } = await open(aFile(1))
  play()
  at(1.5)
  at(2.5)
  await screen.findByText('No picture.')
  send(HttpResponse.json(aPlan(ALL)))
  await gets(media, '1080-stereo0', 2.5)
})

test('a black film continues with a converted picture', async () => {
  const { media, at } = await playing(aPlan(ALL))
  Object.defineProperty(media, 'videoWidth', { value: 0 })
  at(1)
  at(1.9)
  expect(media).toHaveAttribute('data-step', 'direct')
  at(2)
  await gets(media, '1080-stereo0', 2)
})

test('a film whose frames are counted late plays on as it is, and so do the next ones', async () => {
  const { media, at } = await playing(aPlan(ALL))
  countFrames(media, 0)
  at(1)
  at(4.9)
  countFrames(media, 3)
  at(5)
  expect(media).toHaveAttribute('data-step', 'direct')
  expect(remembered.faults).toEqual([])
})

test.each([
  [0, 'direct'],
  [1280, 'sound'],
])('frames with a width of %d and no listed sound lead to the step %s', async (value, step) => {
  vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue('AppleWebKit/605.1.15')
  const { media, at } = await playing(aPlan(ALL))
  Object.defineProperties(media, {
    videoWidth: { value },
    webkitAudioDecodedByteCount: { value: undefined },
    audioTracks: { value: [] },
  })
  countFrames(media, 36)
  at(1)
  at(6)
  expect(media).toHaveAttribute('data-step', step)
})

test('outside WebKit, frames without a width are no picture', async () => {
  const { media, at } = await playing(aPlan(ALL))
  Object.defineProperty(media, 'videoWidth', { value: 0 })
  countFrames(media, 36)
  at(1)
  at(2)
  expect(media).toHaveAttribute('data-step', 'picture')
})

test('a film is not judged while AirPlay shows it on a television', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const { media, at } = await playing(aPlan(ALL))
  Object.assign(media, { webkitCurrentPlaybackTargetIsWireless: true })
  Object.defineProperty(media, 'readyState', { value: 4 })
  countFrames(media, 0)
  silence(media)
  at(1)
  at(9)
  act(() => void vi.advanceTimersByTime(9_000))
  vi.useRealTimers()
  expect(media).toHaveAttribute('data-step', 'direct')
  expect(player.state.get().verdict).toBeUndefined()
})

test('the note about a missing picture stays until frames arrive', async () => {
  const { media, at, fire } = await playing(aPlan(['direct']))
  countFrames(media, 0)
  at(1)
  at(5)
  fire('seeking', 'seeked')
  at(5.1)
  await screen.findByText('No picture.')
  countFrames(media, 3)
  at(6)
  expect(screen.queryByText('No picture.')).toBeNull()
})

test('a film that the browser refuses continues in another container', async () => {
  server.use(stream(206))
  const { media, load, breaks } = await playing(aPlan(ALL), 77)
  breaks(3)
  await waitFor(() => expect(load).toHaveBeenCalledTimes(1))
  breaks(3)
  await gets(media, 'copy-copy0', 77)
  expect(screen.queryByRole('alert')).toBeNull()
})

test('a film that stands still with enough data continues in another container', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const { media } = await playing(aPlan(ALL), 77)
  Object.defineProperty(media, 'readyState', { value: 4 })
  act(() => void vi.advanceTimersByTime(3_000))
  expect(media).toHaveAttribute('data-step', 'direct')
  act(() => void vi.advanceTimersByTime(1_000))
  expect(media).toHaveAttribute('data-step', 'container')
  vi.useRealTimers()
})

test('without a converter, a silent film plays on and says what to install', async () => {
  const { media, at } = await playing(aPlan(['direct'], { advice: 'Install ffmpeg.' }))
  expect(screen.queryByText(/Install ffmpeg/)).toBeNull()
  silence(media)
  at(1.5)
  expect(await screen.findByText(/Install ffmpeg/)).toHaveTextContent('No sound.')
})

test.each([
  [422, 'damaged_film', /^This film is damaged$/],
  [503, 'convert_failed', /^It is convert_failed\.$/],
  [503, 'converter_busy', /^It is converter_busy\. Your film will resume automatically\.$/],
])('the answer %d %s is explained, with a way to VLC', async (status, code, text) => {
  server.use(
    stream(206),
    http.get('/api/files/1/converted/*', () => failure(status, code)),
  )
  const { breaks } = await playing(aPlan(['picture 1080-stereo0']))
  breaks(2)
  await screen.findByText(text)
  expect(screen.getByRole('button', { name: 'Open in VLC' })).toBeInTheDocument()
})

const byAudio = (query: URLSearchParams) =>
  query.get('audio') === '1' ? aPlan(['sound copy-stereo1'], { chosen_audio: 1 }) : aPlan(ALL)

test('an audio track without a decoder is converted', async () => {
  const { media, user } = await playing(byAudio, 77)
  await user.click(screen.getByRole('button', { name: 'Audio' }))
  await user.click(screen.getByRole('menuitemradio', { name: 'French' }))
  await gets(media, 'copy-stereo1', 77)
})

test('a lower quality and the original continue at the same position', async () => {
  const qualities = [{ height: 480, bitrate: 1_500_000 }]
  const { media, user } = await playing(
    (query) => aPlan(query.get('quality') === '480' ? ['picture 480-stereo0'] : ALL, { qualities }),
    77,
  )
  const choose = async (name: string) => {
    await user.click(screen.getByRole('button', { name: 'Quality' }))
    await user.click(screen.getByRole('menuitemradio', { name, checked: false }))
  }
  await choose('480p · 1.5 Mbit/s')
  await gets(media, '480-stereo0', 77)
  expect(localStorage.getItem('teleplay-preferences')).toContain('"quality":480')
  await choose('Original')
  await gets(media, 'stream/1', 77)
  expect(sendBeacon).toHaveBeenCalledTimes(1)
})

test('a chosen quality that reaches the device too slowly offers the next lower one', async () => {
  prefer({ quality: 'original' })
  const whole = { size: 1_000, ranges: [{ start: 0, end: 1_000 }], telegram: true, rate: 0 }
  server.use(answer('GET /api/files/{id}/cached', whole))
  const qualities = [720, 480].map((height) => ({ height, bitrate: 1_000_000 }))
  const { media, user, at, fire, opens } = await playing((query) => {
    const quality = query.get('quality')
    return aPlan(quality ? [`picture ${quality}-stereo0`] : ALL, { qualities })
  })
  await waitFor(() => expect(player.state.get().supply).toBeDefined())
  expect(screen.queryByRole('img', { name: /is at home/ })).toBeNull()
  const stallAt = (...times: number[]) =>
    times.forEach((time) => {
      at(time)
      fire('waiting', 'playing')
    })
  for (const [quality, time] of [[720, 20] as const, [480, 40] as const]) {
    stallAt(time - 10, time)
    await user.click(screen.getByRole('button', { name: 'Lower the quality' }))
    await gets(media, `${quality}-stereo0`, time)
    opens()
    Object.defineProperty(media, 'readyState', { value: 2 })
  }
  stallAt(50, 60)
  expect(screen.getByText(/converted too slowly/)).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: 'Lower the quality' })).toBeNull()
})

test('a step that is forced in the stats stays, also if it fails', async () => {
  const { media, user, opens, at } = await playing(aPlan(ALL), 77)
  await user.keyboard('i')
  expect(screen.getByRole('button', { pressed: true })).toHaveTextContent('Direct')
  await user.click(screen.getByRole('button', { name: 'New container' }))
  await gets(media, 'copy-copy0', 77)
  expect(screen.getByRole('button', { pressed: true })).toHaveTextContent('New container')
  silence(media)
  opens()
  at(79)
  await screen.findByText('No sound.')
  expect(media).toHaveAttribute('data-step', 'container')
})

test('another audio track ends a forced step, which its plan may not have', async () => {
  const { media, user } = await playing(byAudio, 77)
  await user.keyboard('i')
  await user.click(screen.getByRole('button', { name: 'New container' }))
  await user.keyboard('a')
  await gets(media, 'copy-stereo1', 77)
})

/** Returns a plan that can only try the file. */
const flawed = (reason: string, more: Partial<Plan> = {}): Plan => ({
  ...aPlan([], { advice: 'Install ffmpeg.', ...more }),
  steps: [{ kind: 'direct', version: null, reason, flawed: true }],
})

test('the note about a silent film stays closed', async () => {
  const { media, user, at } = await playing(flawed('No Dolby.'))
  silence(media)
  at(1.5)
  await screen.findByText('No sound.')
  await user.click(screen.getByRole('button', { name: 'Close' }))
  expect(screen.queryByText(/Install ffmpeg/)).toBeNull()
})

test('subtitles that nobody can draw are explained, also late in a film', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true })
  const name = { language: 'en', language_name: 'English', title: null }
  const subtitles: Plan['subtitles'] = [
    { ...name, codec: 'vobsub', kind: 'picture', default: false, forced: false, external: false },
  ]
  await playing((query) =>
    query.has('subtitle') ? flawed('No VobSub.', { subtitles }) : aPlan(['direct'], { subtitles }),
  )
  act(() => void vi.advanceTimersByTime(10_000))
  vi.useRealTimers()
  fireEvent.keyDown(document.body, { key: 'c' })
  await screen.findByText('No VobSub. Install ffmpeg.')
})

test('a held key moves the seek bar, and the film follows when it is released', async () => {
  const { media } = await playing(aPlan(['direct']), 100)
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  for (; now < 1_750; now += 50) fireEvent.keyDown(document.body, { key: 'l', repeat: true })
  expect(screen.getByRole('slider', { name: 'Seek' })).toHaveValue('210')
  expect(media.currentTime).toBe(100)
  fireEvent.keyUp(document.body, { key: 'l' })
  expect(media.currentTime).toBe(210)
})

test('a step whose sound the server cannot decode plays on, and names the cause', async () => {
  const plan = aPlan(['sound copy', 'picture 1080'])
  const lacks = { flawed: true, silent: true, reason: 'No decoder.' }
  const { media, at } = await playing({
    ...plan,
    steps: plan.steps.map((step) => ({ ...step, ...lacks })),
  })
  silence(media)
  at(2.5)
  await screen.findByText('No decoder.')
  expect(player.state.get().verdict).toBeUndefined()
  expect(media).toHaveAttribute('data-step', 'sound')
})
