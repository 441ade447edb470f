import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { prefer } from '@/lib/preferences'
import { aFile, aProgress, aWork } from '@/testing/fixtures'
import { open, saved } from '@/testing/player'
import { answer, failing, server } from '@/testing/server'
import type { Skip } from '../core/skips'
import { attend } from '../engine/attention'
import { player } from '../engine/player'

const INTRO: Skip = { kind: 'intro', start: 20, end: 50 }
const CREDITS: Skip = { kind: 'credits', start: 500, end: 600 }

function anEpisode(id: number, more: Partial<Schemas['FileWork']> = {}) {
  const series = {
    id: 9,
    kind: 'series',
    title: 'Harbour',
    year: null,
    backdrop_url: null,
  } as const
  const place = { role: 'episode', season: 1, episode: id, part: null, label: `Day ${id}` } as const
  return aFile(id, { work: { ...series, ...place, ...more } })
}

const withSkips = (...skips: Skip[]) =>
  answer('GET /api/files/{id}/tracks', { video: [], audio: [], chapters: [], skips })
const withSettings = (autoplay: boolean, skip_intros = false) =>
  answer('GET /api/playback-settings', { autoplay, skip_intros, can_change_autoplay: true })

const button = (name: string) => screen.queryByRole('button', { name })
const playing = () => player.current.get()?.file.id
const wait = (seconds: number) => act(() => vi.advanceTimersByTimeAsync(seconds * 1_000))
const answered = () =>
  waitFor(() => {
    const { next, settings, tracks } = player.film.get()
    expect(next && settings && tracks).toBeDefined()
  })

async function watch(...handlers: Parameters<typeof server.use>) {
  server.use(
    ...handlers,
    withSkips(INTRO, CREDITS),
    answer('GET /api/files/{id}/next', ({ path }) => anEpisode(Number(path.id) + 1)),
  )
  const film = await open(anEpisode(1))
  await answered()
  film.opens()
  film.play()
  return film
}

beforeEach(() => {
  attend()
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
})
afterEach(() => void vi.useRealTimers())

test('the head names the episode; OK skips its intro, and the space bar still pauses', async () => {
  const { at, media, user } = await watch()
  expect(screen.getByRole('heading', { level: 1 }).parentElement).toHaveTextContent(
    /^Harbour · S1 E1Day 1$/,
  )
  expect(button('Skip intro')).toBeNull()
  at(20)
  await user.keyboard(' ')
  expect([media.currentTime, player.state.get().playing]).toEqual([20, false])
  await user.keyboard('{Enter}')
  expect(media.currentTime).toBe(50)
  expect(button('Skip intro')).toBeNull()
})

test('the server learns of a look at a watched episode as soon as it plays', async () => {
  const film = await open({ ...anEpisode(1), completed: true })
  const first = new Promise((resolve) =>
    server.use(
      http.put('/api/files/1/progress', async ({ request }) => {
        resolve(await request.json())
        return HttpResponse.json(aProgress)
      }),
    ),
  )
  film.opens()
  film.play()
  film.at(300)
  film.pause()
  expect(await first).toMatchObject({ position: 0, keepalive: true })
})

test('an intro is skipped automatically only once', async () => {
  const { at, media } = await watch(withSettings(true, true))
  at(20)
  await screen.findByText('Skipped the intro.')
  expect(media.currentTime).toBe(50)
  at(10)
  at(21)
  await wait(1)
  expect(media.currentTime).toBe(21)
  expect(button('Skip intro')).not.toBeNull()
})

test('an intro that the server finds later gets its button', async () => {
  vi.useRealTimers()
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const { at } = await watch(withSkips())
  at(25)
  expect(button('Skip intro')).toBeNull()
  server.use(withSkips(INTRO))
  await wait(10)
  await screen.findByRole('button', { name: 'Skip intro' })
})

test('the countdown runs while the credits play, and leaves the episode watched', async () => {
  const { at, pause, play } = await watch()
  at(500)
  expect(button('Play now')).toHaveFocus()
  expect(button('Skip credits')).toBeNull()
  pause()
  await wait(11)
  expect(playing()).toBe(1)
  play()
  await wait(11)
  expect(playing()).toBe(2)
  await waitFor(() =>
    expect(saved).toContainEqual(expect.objectContaining({ position: 500, completed: true })),
  )
})

test('Left rewinds in the credits, and nothing follows', async () => {
  const { at, media, user } = await watch()
  at(CREDITS.start + 8)
  expect(button('Play now')).toHaveFocus()
  await user.keyboard('{ArrowLeft}')
  await wait(11)
  expect([playing(), media.currentTime]).toEqual([1, CREDITS.start + 3])
})

test('a held key goes on by only one episode', async () => {
  await watch()
  fireEvent.keyDown(document.body, { key: 'n' })
  await answered()
  fireEvent.keyDown(document.body, { key: 'n', repeat: true })
  expect(playing()).toBe(2)
})

test('Back lets the credits play', async () => {
  const { at, user } = await watch()
  at(500)
  await user.keyboard('{Escape}')
  await wait(11)
  expect([playing(), button('Play now')]).toEqual([1, null])
})

test.each([
  ['tv', 'Play now'],
  ['desktop', 'More'],
] as const)('%s: the credits move the focus from the lower row to %s', async (layout, name) => {
  prefer({ layout })
  onTestFinished(() => prefer({ layout: 'desktop' }))
  const { at } = await watch()
  act(() => button('More')?.focus())
  at(500)
  expect(button(name)).toHaveFocus()
})

test('Back closes a panel, and then lets the credits play, wherever the focus is', async () => {
  const { at, user, router } = await watch()
  at(500)
  await user.keyboard('?{Escape}')
  expect(screen.queryByRole('complementary')).toBeNull()
  expect(button('Play now')).not.toBeNull()
  act(() => button('More')?.focus())
  await user.keyboard('{Escape}')
  await wait(11)
  expect([playing(), button('Play now'), router.state.location.pathname]).toEqual([
    1,
    null,
    '/watch/1',
  ])
})

test('neither the countdown nor OK skips a scene after the credits', async () => {
  const { at, media, user } = await watch(withSkips({ ...CREDITS, end: 590 }))
  at(500)
  await wait(11)
  expect(button('Skip credits')).toHaveFocus()
  expect(button('Play now')).toBeNull()
  await user.keyboard('{Enter}')
  expect([playing(), media.currentTime]).toEqual([1, 590])
})

test('Cancel at the end also counts in the mini player, until the episode plays again', async () => {
  const { fire, play, user } = await watch()
  fire('ended')
  await user.click(screen.getByRole('button', { name: 'Cancel' }))
  await user.keyboard('b')
  await screen.findByRole('region', { name: 'Now playing' })
  await wait(11)
  expect(playing()).toBe(1)
  play()
  fire('ended')
  await wait(11)
  expect(playing()).toBe(2)
})

const secondPart = answer('GET /api/files/{id}/next', anEpisode(2, { episode: 1, part: 2 }))

test.each([
  ['without autoplay, the next episode waits', [withSettings(false)], 1],
  ['without autoplay, a second part follows', [withSettings(false), secondPart], 2],
  [
    'without its settings, the player waits',
    [failing('GET /api/playback-settings', 500, 'internal')],
    1,
  ],
])('%s', async (_, handlers, id) => {
  const { fire } = await watch(...handlers)
  fire('ended')
  await wait(11)
  expect(playing()).toBe(id)
})

test('a second part is not called the next episode', async () => {
  const { fire } = await watch(secondPart)
  expect(button('Next part')).toBeInTheDocument()
  fire('ended')
  expect(screen.getByRole('region', { name: 'Next part' })).toHaveTextContent('Next part in 10 s')
})

test('after three episodes without a key, the player asks before it continues', async () => {
  const { fire, opens, user } = await watch()
  const finish = async () => {
    await answered()
    opens()
    fire('ended')
    await wait(11)
    return playing()
  }
  expect([await finish(), await finish(), await finish()]).toEqual([2, 3, 3])
  fireEvent.keyDown(document.body, { key: 'Shift' })
  await wait(11)
  const question = within(screen.getByRole('region', { name: 'Still watching?' }))
  await user.click(question.getByRole('button', { name: 'Keep watching' }))
  expect(await finish()).toBe(5)
})

test('the list has one row for each episode of the season, and resumes the chosen one', async () => {
  const files = [
    anEpisode(11, { episode: 1 }),
    { ...anEpisode(1), version_of: 11 },
    {
      ...anEpisode(12, { episode: 2, last_episode: 3 }),
      where: 'gone' as const,
      unplayable: true,
      version_of: 2,
    },
    { ...anEpisode(2, { last_episode: 3 }), completed: true, start_at: 150 },
    anEpisode(4, { season: 2 }),
    anEpisode(5, { role: 'subtitle' }),
  ]
  const { user } = await watch(answer('GET /api/works/{id}', aWork(9, { files })))
  await user.keyboard('e')
  const rows = await screen.findAllByRole('button', { name: /^S\d/ })
  expect(rows.map((row) => row.textContent)).toEqual([
    'S1 E1 · Day 1Now playing',
    'S1 E2–3 · Day 210:00',
  ])
  expect(rows[0]).toHaveFocus()
  await user.keyboard('{Tab}{Enter}')
  await screen.findByText('Resumed at 2:30')
  expect(playing()).toBe(2)
  expect(saved.filter((one) => one.completed)).toEqual([])
})

test('autoplay stops before a missing episode and says so', async () => {
  const fourth = { ...anEpisode(4), missing_before: { season: 1, episode: 2 } }
  const { at, fire, user } = await watch(answer('GET /api/files/{id}/next', fourth))
  for (const go of [() => at(500), () => fire('ended')]) {
    go()
    await wait(20)
    expect(screen.getByRole('timer')).toHaveTextContent('S1 E2 is missing.')
  }
  expect(playing()).toBe(1)
  await user.click(screen.getByRole('button', { name: 'Play now' }))
  expect(playing()).toBe(4)
})

const aVersion = (id: number, file_size: number, more: Partial<Schemas['FileVersion']> = {}) => ({
  file: { ...anEpisode(id, { episode: 1 }), file_size },
  name: null,
  resolution: null,
  languages: [],
  same_cut: true,
  smaller: false,
  ...more,
})

test('an equal cut continues at the same second and stays paused; another cut starts at its own place', async () => {
  const versions = [
    aVersion(1, 900),
    aVersion(11, 500, { languages: ['hi'], resolution: '720p' }),
    aVersion(12, 900, { name: 'Extended', same_cut: false }),
  ]
  const { at, user } = await watch(answer('GET /api/files/{id}/versions', { versions }))
  const choose = async (name: RegExp) => {
    await user.click(await screen.findByRole('button', { name: 'Versions' }))
    await user.click(screen.getByText(name))
    return [playing(), player.current.get()?.start, player.state.get().playing]
  }
  at(77)
  act(() => player.toggle())
  expect(await choose(/Hindi · 720p/)).toEqual([11, 77, false])
  expect(await choose(/Extended/)).toEqual([12, 0, false])
})

test('a slow line offers the largest version that fits, if the original is chosen', async () => {
  prefer({ quality: 'original' })
  onTestFinished(() => prefer({ quality: undefined }))
  const versions = [
    aVersion(1, 1_000),
    ...[700, 400, 100].map((size) => aVersion(size, size, { smaller: true })),
  ]
  const cached = { size: 1_000, ranges: [{ start: 0, end: 100 }], telegram: true, rate: 1 }
  const { at, fire, user } = await watch(
    answer('GET /api/files/{id}/versions', { versions }),
    answer('GET /api/files/{id}/cached', cached),
  )
  at(60)
  fire('waiting')
  await user.click(await screen.findByRole('button', { name: 'Play a smaller version' }))
  expect([playing(), player.current.get()?.start]).toEqual([400, 60])
})

test('a list continues in the version that the server offers', async () => {
  await watch(answer('GET /api/files/{id}/next', anEpisode(22, { episode: 2 })))
  act(() => player.playList([anEpisode(11, { episode: 1 }), anEpisode(2), aFile(7)], 0))
  await waitFor(() => expect(player.film.get().next?.id).toBe(22))
  act(() => player.next())
  expect([playing(), player.queue.get().rest?.map(({ id }) => id)]).toEqual([22, [7]])
})

test('a double click on Next episode leaves out no episode', async () => {
  await watch()
  for (const detail of [1, 2])
    fireEvent.click(await screen.findByRole('button', { name: 'Next episode' }), { detail })
  expect(playing()).toBe(2)
})

test('the rest of a double click from elsewhere does not reach the picture', async () => {
  const { at, media } = await watch()
  const playsAfter = (detail: number) => {
    fireEvent.click(media, { detail })
    return player.state.get().playing
  }
  expect([2, 1, 2].map(playsAfter)).toEqual([true, false, true])
  at(INTRO.start)
  fireEvent.click(screen.getByRole('button', { name: 'Skip intro' }), { detail: 1 })
  expect([2, 1].map(playsAfter)).toEqual([true, false])
})

test('the rest of a double click from elsewhere reaches no control', async () => {
  await watch()
  const next = await screen.findByRole('button', { name: 'Next episode' })
  const forward = screen.getByRole('button', { name: 'Forward 10 seconds' })
  const bar = screen.getByRole('slider', { name: 'Seek' })
  const { time } = player.state.get()
  expect(fireEvent.mouseDown(bar, { detail: 2 })).toBe(false)
  for (const button of [forward, next]) fireEvent.click(button, { detail: 2 })
  expect([playing(), player.state.get().time]).toEqual([1, time])
  expect(fireEvent.mouseDown(bar, { detail: 1 })).toBe(true)
})
