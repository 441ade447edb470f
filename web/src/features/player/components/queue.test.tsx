import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { http } from 'msw'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { shownList } from '@/lib/neighbours'
import { running } from '@/lib/running'
import { forgetSession, forgetViewer } from '@/lib/session'
import { aFile, aList, aUser, aWork } from '@/testing/fixtures'
import { progressKept } from '@/testing/player'
import { renderApp } from '@/testing/render-app'
import { answer, failure, server } from '@/testing/server'
import { fromStored, nextRepeat, queueOf, storedOf, toggleShuffle } from '../core/queue'
import { player } from '../engine/player'

const FILM = 9
const work = {
  id: 5,
  kind: 'album',
  role: 'song',
  title: 'Tides',
  year: null,
  season: null,
  episode: null,
  part: null,
  label: null,
  backdrop_url: null,
} as const
const song = (id: number) => aFile(id, { file_type: 'audio', duration: 200, work })
/** The order of the tracks is not that of the names. */
const album = [3, 1, 2].map(song)

const playing = () => player.current.get()?.file.id
const queued = () => player.queue.get().songs.map(({ file }) => file.id)
const stored = () => Object.keys(localStorage).map((name) => localStorage.getItem(name))

function serve(seen = [1, 2, 3, 4]) {
  server.use(
    progressKept(),
    answer('GET /api/files/{id}', ({ path }) =>
      Number(path.id) === FILM ? aFile(FILM) : song(Number(path.id)),
    ),
    answer('GET /api/works/{id}', aWork(5, { kind: 'album', files: album })),
    answer('GET /api/files', ({ query }) => {
      const ids = query.get('ids')?.split(',').map(Number) ?? seen
      return { ...aList(ids.filter((id) => seen.includes(id)).map(song)), ids }
    }),
  )
}
beforeEach(() => {
  shownList.query = undefined
  serve()
})

async function openSettings() {
  const app = renderApp('/settings')
  await screen.findByRole('heading', { name: 'Theme' })
  await waitFor(() => expect(app.client.getQueryData(['kept-queue'])).toBe(true))
  return app
}

/** Plays song 1 of a queue that the person has put together, at second 42. */
async function listen() {
  const app = await openSettings()
  act(() => player.playSongs(album, 1))
  act(() => void player.addSongs([song(4)], 'next'))
  act(() => player.seek(42))
  return app
}

function reload() {
  cleanup()
  forgetViewer()
  return openSettings()
}

const wantWaiting = (songs = [3, 1, 4, 2], id = 1, time = 42) =>
  waitFor(() =>
    expect([queued(), playing(), player.state.get()]).toMatchObject([
      songs,
      id,
      { time, playing: false },
    ]),
  )

test('the queue survives a reload, paused, and the browser stores no titles', async () => {
  await listen()
  await reload()
  await wantWaiting()
  expect([running.size, stored().join()]).toEqual([0, expect.not.stringContaining('Film')])
})

test('a restored queue lacks the songs that the viewer no longer sees', async () => {
  await listen()
  serve([2, 3, 4])
  await reload()
  await wantWaiting([3, 4, 2], 4, 0)
})

test('a song’s page waits for a queue that could not be restored, and does not replace it', async () => {
  await listen()
  cleanup()
  forgetViewer()
  server.use(http.get('/api/files', () => failure(503, 'catalog_down')))
  const { client } = renderApp('/watch/1')
  await waitFor(() => {
    expect(client.getQueryState(['kept-queue'])?.status).toBe('error')
    expect(client.getQueryState(['file', 1])?.status).toBe('success')
  })
  serve()
  await act(() => client.refetchQueries({ queryKey: ['kept-queue'] }))
  await waitFor(() => expect([queued(), playing()]).toEqual([[3, 1, 4, 2], 1]))
})

test('a profile does not get the queue of another viewer', async () => {
  await listen()
  const profile = { id: 12, name: 'Tom', child: false, folder_ids: [], max_age: null }
  server.use(answer('GET /api/auth/me', { ...aUser, profile }))
  await reload()
  expect(playing()).toBeUndefined()
  server.use(answer('GET /api/auth/me', aUser))
  await reload()
  await wantWaiting()
})

test.each([
  ['Stop', () => fireEvent.click(screen.getByRole('button', { name: 'Stop and close' }))],
  ['a logout', forgetSession],
])('%s deletes the queue', async (_, end) => {
  await listen()
  act(() => {
    end()
  })
  await reload()
  expect(playing()).toBeUndefined()
})

test('the queue waits during a film, and takes more songs meanwhile', async () => {
  const { router } = await listen()
  await act(() => router.navigate({ href: `/watch/${FILM}` }))
  await waitFor(() => expect(playing()).toBe(FILM))
  act(() => void player.addSongs([song(3)], 'last'))
  expect(playing()).toBe(FILM)
  act(() => router.history.back())
  await wantWaiting([3, 1, 4, 2, 3])
})

test('a double click on Stop ends the film, and keeps the queue that has waited', async () => {
  const { router } = await listen()
  await act(() => router.navigate({ href: `/watch/${FILM}` }))
  await waitFor(() => expect(playing()).toBe(FILM))
  fireEvent.keyDown(document.body, { key: 'b' })
  const stop = () => screen.findByRole('button', { name: 'Stop and close' })
  fireEvent.click(await stop(), { detail: 1 })
  await wantWaiting()
  fireEvent.click(await stop(), { detail: 2 })
  await wantWaiting()
})

test('a double click on Next before the last song does not hit Pause', async () => {
  await openSettings()
  act(() => player.playSongs(album, album.length - 2))
  const toggle = vi.spyOn(player, 'toggle')
  fireEvent.click(await screen.findByRole('button', { name: 'Next song' }), { detail: 1 })
  fireEvent.click(await screen.findByRole('button', { name: /^(Pause|Play)$/ }), { detail: 2 })
  expect(playing()).toBe(album.at(-1)?.id)
  expect(toggle).not.toHaveBeenCalled()
})

test('Next keeps its place in the bar and the focus during the last song', async () => {
  await openSettings()
  act(() => player.playSongs(album, album.length - 2))
  const next = await screen.findByRole('button', { name: 'Next song' })
  act(() => next.focus())
  fireEvent.click(next)
  fireEvent.click(next)
  expect(playing()).toBe(album.at(-1)?.id)
  expect(document.activeElement).toBe(next)
  expect(screen.getByRole('button', { name: 'Next song' }).getAttribute('aria-disabled')).toBe(
    'true',
  )
})

test('a song that is added during a film waits for its end, also without a queue', async () => {
  const { router } = await openSettings()
  await act(() => router.navigate({ href: `/watch/${FILM}` }))
  await waitFor(() => expect(playing()).toBe(FILM))
  act(() => void player.addSongs([song(3)], 'last'))
  expect(playing()).toBe(FILM)
  act(() => router.history.back())
  await wantWaiting([3], 3, 0)
})

test.each([
  ['a film', () => undefined],
  ['a list of films', () => player.playList([aFile(FILM)], 0)],
])('long audio in the queue keeps its place during %s', async (_, meanwhile) => {
  const { router } = await openSettings()
  act(() => player.playSongs([{ ...song(1), duration: 900 }, song(2)], 0))
  act(() => player.seek(400))
  act(() => player.next())
  await act(() => router.navigate({ href: `/watch/${FILM}` }))
  await waitFor(() => expect(playing()).toBe(FILM))
  act(meanwhile)
  act(() => router.history.back())
  await wantWaiting([1, 2], 2, 0)
  act(() => player.previous())
  expect([playing(), player.state.get().time]).toEqual([1, 400])
})

test.each([
  ['Next', () => player.next()],
  ['the offer of the film', () => player.playEpisode(player.queue.get().rest?.[0] ?? aFile(FILM))],
])('a song that a list has left by %s does not return after the film', async (_, skip) => {
  const { router } = await openSettings()
  act(() => player.playList([aFile(8), song(1), aFile(FILM)], 0))
  act(() => player.next())
  act(skip)
  await screen.findByRole('heading', { name: `Film ${FILM}` })
  act(() => router.history.back())
  await screen.findByRole('heading', { name: 'Theme' })
  expect(playing()).toBeUndefined()
  await reload()
  expect(playing()).toBeUndefined()
})

test('the songs of a list wait during another list, also if it has the same film', async () => {
  await openSettings()
  act(() => player.playList([song(1), aFile(FILM)], 0))
  act(() => player.playList([aFile(FILM), aFile(8)], 0))
  act(() => player.next())
  expect(player.kept.music?.queue.songs).toEqual([{ file: song(1) }])
})

test('Forward shows the present song, and changes nothing', async () => {
  const { router } = await openSettings()
  await act(() => router.navigate({ href: '/watch/1' }))
  await waitFor(() => expect(queued()).toEqual([3, 1, 2]))
  act(() => router.history.back())
  await screen.findByRole('heading', { name: 'Theme' })
  act(() => player.playSongs([song(4), song(2)], 0))
  act(() => router.history.forward())
  await waitFor(() => expect(router.state.location.pathname).toBe('/watch/4'))
  expect([queued(), playing()]).toEqual([[4, 2], 4])
})

test('opening a song of the queue goes to it', async () => {
  const { router } = await listen()
  await act(() => router.navigate({ href: '/watch/2' }))
  await waitFor(() => expect(playing()).toBe(2))
  expect(queued()).toEqual([3, 1, 4, 2])
})

test('Open on a song of an album’s page plays the album in its order, whichever list came before', async () => {
  shownList.query = { sort: 'name' }
  const { router } = renderApp('/music/work/5')
  await screen.findByRole('heading', { name: 'Work 5' })
  await act(() => router.navigate({ href: '/watch/1' }))
  await waitFor(() => expect(queued()).toEqual([3, 1, 2]))
})

test('Repeat does not pass to the next album', async () => {
  await listen()
  act(() => player.changeQueue((queue) => nextRepeat(nextRepeat(queue))))
  act(() => player.playSongs([song(4), song(2)], 0))
  expect(player.queue.get().repeat).toBe('off')
})

test('a stored queue keeps its repeat, its list and its order before shuffling', () => {
  const list = { ...queueOf([1, 2, 1].map(song), 2, 'all'), rest: [aFile(FILM)] }
  const shuffled = toggleShuffle(list, () => 0)
  const restored = fromStored(storedOf(shuffled), [song(1), song(2), aFile(FILM)])
  expect(toggleShuffle(restored, () => 0)).toEqual(list)
})

test.each([
  ['plays', () => undefined],
  ['waits', () => player.stop()],
])('a queue that %s takes all songs or none, and states its limit', async (_, happen) => {
  await openSettings()
  act(() =>
    player.playSongs(
      Array.from({ length: 1_999 }, () => song(1)),
      0,
    ),
  )
  act(() => {
    happen()
    expect(player.addSongs([song(2), song(3)], 'last')).toBe(false)
    expect(player.addSongs([song(4)], 'last')).toBe(true)
  })
  expect(screen.getByRole('alert')).toHaveTextContent('at most 2,000 songs')
  expect(player.kept.music?.queue.songs.slice(1_998).map(({ file }) => file.id)).toEqual([1, 4])
})

test('a stored queue keeps the whole rest of its list', () => {
  const rest = Array.from({ length: 2_001 }, () => song(2))
  expect(storedOf({ ...queueOf([song(1)], 0), rest }).rest).toHaveLength(2_001)
})

test('a double click removes one song from the queue', async () => {
  const { user } = renderApp('/watch/3')
  const list = await screen.findByRole('list', { name: 'Queue' })
  await user.dblClick(within(list).getByRole('button', { name: /^Remove.*1/ }))
  expect(queued()).toEqual([3, 2])
})

test('removing the song before the present one does not scroll, and leaves no focus on a disabled button', async () => {
  const { user } = renderApp('/watch/1')
  const list = await screen.findByRole('list', { name: 'Queue' })
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView')
  onTestFinished(() => scroll.mockRestore())
  const scrolls = () => scroll.mock.contexts.filter((one) => one instanceof HTMLLIElement).length
  const remove = within(list).getByRole('button', { name: /^Remove.*3/ })
  act(() => remove.focus())
  await user.keyboard('{Enter}')
  // The focus keeper acts when the focused element is gone, but not when it is disabled.
  expect([queued(), scrolls(), remove.isConnected]).toEqual([[1, 2], 0, false])
  act(() => player.next())
  expect(scrolls()).toBe(1)
})

test('a song that is added before the queue is restored does not replace it', async () => {
  await listen()
  cleanup()
  forgetViewer()
  server.use(http.get('/api/files', () => failure(503, 'catalog_down')))
  const { client } = renderApp('/settings')
  await waitFor(() => expect(client.getQueryState(['kept-queue'])?.status).toBe('error'))
  serve()
  act(() => void player.addSongs([song(3)], 'last'))
  await waitFor(() => expect(player.kept.music?.queue.songs).toHaveLength(5))
  await act(() => client.refetchQueries({ queryKey: ['kept-queue'] }))
  await wantWaiting([3, 1, 4, 2, 3])
})

test.each([
  ['long audio continues', 800, 42],
  ['a song starts again', 200, 0],
])('%s if Play is pressed while the player has it', async (_, duration, want) => {
  await openSettings()
  const songs = [{ ...song(1), duration }]
  act(() => player.playSongs(songs, 0))
  act(() => player.seek(42))
  act(() => player.playSongs(songs, 0))
  expect(player.state.get().time).toBe(want)
})
