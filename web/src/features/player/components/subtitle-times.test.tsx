import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { afterEach, expect, test, vi } from 'vitest'
import { toasts } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { chooseTracks, type Plan, readPlan } from '@/lib/plan'
import { prefer } from '@/lib/preferences'
import { aFile, aPlan } from '@/testing/fixtures'
import { fakeTextTracks, open } from '@/testing/player'
import { answer, server } from '@/testing/server'
import { player } from '../engine/player'

const TIMING = 'offset=-2.5; rate=1'
const files = ['German', 'French'].map((label, i) => ({
  id: i + 2,
  label,
  language: null,
  forced: false,
  url: `/api/subtitles/${i + 2}/for/1`,
}))

afterEach(() => void vi.useRealTimers())

/** Plays a film with its German file, which the node corrects if there is a timing. */
async function watch(plan: Partial<Plan>, timing?: string) {
  const sent: Schemas['ChooseTracks'][] = []
  const asked: string[] = []
  const start = fakeTextTracks()
  server.use(
    answer('GET /api/files/{id}/subtitles', files),
    answer(
      'GET /api/files/{id}/playback-plan',
      aPlan(['direct'], { chosen_subtitle_file: 2, ...plan }),
    ),
    http.patch<never, Schemas['ChooseTracks']>('/api/files/1/tracks', async ({ request }) => {
      sent.push(await request.json())
      return new HttpResponse(null, { status: 204 })
    }),
    http.get('/api/subtitles/*', ({ request }) => {
      const { pathname } = new URL(request.url)
      asked.push(pathname)
      const corrects = timing !== undefined && pathname === files[0]?.url
      return HttpResponse.text('WEBVTT\n', {
        headers: corrects ? { 'Subtitle-Timing': timing } : {},
      })
    }),
  )
  const { user } = await open(aFile(1))
  await waitFor(() => expect(start()).toBeDefined())
  const openMenu = () => user.click(screen.getByRole('button', { name: 'Subtitles' }))
  return {
    sent,
    asked,
    user,
    openMenu,
    hasDelay: (delay: number) => waitFor(() => expect(start()).toBe(10 + delay)),
    choose: async (name: string) => {
      await openMenu()
      await user.click(screen.getByText(name, { selector: '[role=menu] *' }))
    },
  }
}

const delayBy = (seconds: number) =>
  act(() => player.current.get()?.film?.subtitles.delayBy(seconds))

test.each([
  [undefined, undefined, 2],
  [TIMING, TIMING, 2],
  [undefined, TIMING, 0],
  [TIMING, undefined, 0],
  ['offset=1; rate=1', TIMING, 0],
])('a delay for the timing %s, with the header %s, is %d s', async (timing, header, want) => {
  const delays = [
    { subtitle: 2, seconds: 7 },
    { subtitle_file: 2, seconds: 2, timing },
  ]
  await (await watch({ delays }, header)).hasDelay(want)
})

test('times that came uncorrected are asked for again if a delay was set on corrected ones', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true })
  const { hasDelay } = await watch({ delays: [{ subtitle_file: 2, seconds: 2, timing: TIMING }] })
  server.use(
    http.get('/api/subtitles/*', () =>
      HttpResponse.text('WEBVTT\n', { headers: { 'Subtitle-Timing': TIMING } }),
    ),
  )
  act(() => void vi.advanceTimersByTime(5_000))
  await hasDelay(2)
})

test('a delay is saved once with its timing, and each subtitle keeps its own', async () => {
  const delays = [
    { subtitle_file: 2, seconds: 2, timing: TIMING },
    { subtitle_file: 3, seconds: -4 },
  ]
  const { sent, choose, hasDelay } = await watch({ delays }, TIMING)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  delayBy(1)
  act(() => void vi.advanceTimersByTime(999))
  delayBy(0.5)
  act(() => void vi.advanceTimersByTime(1_000))
  vi.useRealTimers()
  await waitFor(() =>
    expect(sent).toEqual([{ delay: { subtitle_file: 2, seconds: 3.5, timing: TIMING } }]),
  )
  await choose('French')
  await hasDelay(-4)
  await choose('German')
  await hasDelay(3.5)
  await waitFor(() =>
    expect(sent.slice(1)).toMatchObject([{ subtitle_file: 3 }, { subtitle_file: 2 }]),
  )
})

test.each([
  ['player', cleanup],
  ['tab', () => fireEvent(window, new Event('pagehide'))],
])('a delay is saved when the %s closes', async (_, close) => {
  const { sent } = await watch({})
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  delayBy(-1)
  close()
  vi.useRealTimers()
  await waitFor(() => expect(sent).toEqual([{ delay: { subtitle_file: 2, seconds: -1 } }]))
})

test('the delay of another episode is offered in a message and in the menu, and not applied', async () => {
  const offered_delays = [{ subtitle_file: 2, seconds: -2 }]
  const { sent, user, openMenu, hasDelay } = await watch({ offered_delays })
  await hasDelay(0)
  await openMenu()
  expect(screen.getByRole('menuitem', { name: /^Use the delay .2\.00 s$/ })).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Use it here' }))
  await hasDelay(-2)
  await openMenu()
  expect(screen.queryByText(/^Use /)).toBeNull()
  cleanup()
  await waitFor(() => expect(sent).toEqual([{ delay: offered_delays[0] }]))
})

test('a delay for uncorrected subtitles is not offered for corrected ones', async () => {
  await watch({ offered_delays: [{ subtitle_file: 2, seconds: -2 }] }, TIMING)
  expect(toasts.get()).toEqual([])
})

test('corrected times lead to the original and back, where their delay applies again', async () => {
  const delay = { subtitle_file: 2, seconds: 2, timing: TIMING }
  const { sent, asked, user, openMenu, choose, hasDelay } = await watch({ delays: [delay] }, TIMING)
  await openMenu()
  expect(screen.getByText('The times were corrected to fit the film.')).toBeInTheDocument()
  await user.click(screen.getByRole('menuitem', { name: 'Use the original times' }))
  await hasDelay(0)
  await choose('Use the corrected times')
  await hasDelay(2)
  expect(asked).toEqual([files[0]?.url, '/api/subtitles/2', files[0]?.url])
  await waitFor(() =>
    expect(sent).toEqual([true, false].map((original) => ({ delay: { ...delay, original } }))),
  )
})

test('the original times are remembered', async () => {
  const delays = [{ subtitle_file: 2, seconds: 1, original: true }]
  const { asked, hasDelay } = await watch({ delays }, TIMING)
  await hasDelay(1)
  expect(asked).toEqual(['/api/subtitles/2'])
})

test('choices arrive in their order, before the next plan, and only for their viewer', async () => {
  const events: string[] = []
  server.use(
    http.patch('/api/files/1/tracks', async ({ request }) => {
      events.push('asked')
      events.push(await request.text())
      return new HttpResponse(null, { status: 204 })
    }),
    answer('GET /api/files/{id}/playback-plan', () => (events.push('plan'), aPlan([]))),
  )
  prefer({ viewer: '7' })
  void chooseTracks(aFile(1), { audio: 1 })
  void chooseTracks(aFile(1), { audio: 2 }, { viewer: '7/12' })
  void chooseTracks(aFile(1), { audio: 0 })
  await readPlan(aFile(1), {}, new AbortController().signal)
  expect(events).toEqual(['asked', '{"audio":1}', 'asked', '{"audio":0}', 'plan'])
})
