import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { beforeEach, expect, test, vi } from 'vitest'
import type { MediaFile } from '@/lib/media-file'
import { aFile, aWork } from '@/testing/fixtures'
import { open } from '@/testing/player'
import { answer, server } from '@/testing/server'
import { progressSaved } from '../api/save-progress'
import { loadKeptQueue } from '../engine/opening'
import { player } from '../engine/player'

const LATER = '2026-03-01T20:00:00.000Z'
const SAVED = '2026-03-01T19:00:00.000Z'

/** The server's place in film 1. It ignores a report that is older. */
let place: { position: number; at: string; updated_at: string; completed?: boolean }

function serve() {
  server.use(
    answer('PUT /api/files/{id}/progress', ({ body: { position, at, keepalive } }) => {
      if (!keepalive && at && at >= place.at) place = { position, at, updated_at: SAVED }
      const start = { position: place.position, start_at: place.position, completed: false }
      return {
        id: 1,
        user_id: 7,
        file_id: 1,
        duration: 600,
        updated_at: place.updated_at,
        ...start,
      }
    }),
    answer('GET /api/files/{id}', () =>
      aFile(1, {
        start_at: place.completed ? 0 : place.position,
        progress_updated: place.updated_at,
      }),
    ),
  )
}

/** Another device saves a place just after the last report. */
function watchElsewhere(position: number, completed = false) {
  const at = new Date((Date.parse(place.at) || 0) + 1).toISOString()
  place = { position, at, updated_at: LATER, completed }
}

const isSaved = (position: number) => waitFor(() => expect(place.position).toBe(position))

beforeEach(() => {
  place = { position: 0, at: '', updated_at: SAVED }
})

async function pausedAt175() {
  const film = await open(aFile(1))
  serve()
  film.opens()
  film.play()
  film.at(175)
  film.pause()
  await isSaved(175)
  await progressSaved()
  return film
}

test.each([0, 1])(
  'a paused film resumes at the newer place of another device, after %d failed requests',
  async (failures) => {
    const { media, play, pause, at, fire, user } = await pausedAt175()
    watchElsewhere(282)
    if (failures > 0)
      server.use(http.get('/api/files/1', () => HttpResponse.error(), { once: true }))
    play()
    at(176)
    pause()
    await screen.findByText('Resumed at 4:42')
    fire('seeking', 'seeked')
    await progressSaved()
    expect([media.currentTime, place.position]).toEqual([282, 282])
    await user.click(screen.getByRole('button', { name: 'Undo' }))
    fire('seeking', 'seeked')
    await isSaved(175)
  },
)

test.each([
  ['another film starts', () => player.play(aFile(2), 0, 'paused')],
  ['the film is closed', () => player.stop()],
])('the toast with Undo goes when %s', async (_, happen) => {
  const { play } = await pausedAt175()
  watchElsewhere(282)
  play()
  await screen.findByRole('button', { name: 'Undo' })
  act(happen)
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull()
})

test.each([
  ['the last report was its own', () => undefined],
  ['it was finished elsewhere', () => watchElsewhere(600, true)],
])('a paused film keeps its place if %s', async (_, happen) => {
  const { media, play, pause, at } = await pausedAt175()
  happen()
  play()
  at(180)
  pause()
  await isSaved(180)
  expect(media.currentTime).toBe(180)
})

test('a seek of the person is newer than the place of another device', async () => {
  const { media, play, fire } = await pausedAt175()
  watchElsewhere(282)
  act(() => player.seek(30))
  play()
  fire('seeking', 'seeked')
  await isSaved(30)
  expect(media.currentTime).toBe(30)
})

test('a film that has waited in a hidden tab starts at the newer place', async () => {
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  await open(aFile(1, { start_at: 100 }))
  serve()
  watchElsewhere(282)
  hidden.mockReturnValue(false)
  fireEvent(document, new Event('visibilitychange'))
  await waitFor(() => expect(player.state.get().time).toBe(282))
})

test.each([
  ['finished', LATER],
  ['marked as unwatched', null],
])('a later film of a list starts at its beginning if it was %s elsewhere', async (_, updated) => {
  await open(aFile(3))
  act(() => player.playList([aFile(3), aFile(1, { start_at: 300, progress_updated: SAVED })], 0))
  server.use(answer('GET /api/files/{id}', aFile(1, { start_at: 0, progress_updated: updated })))
  act(() => player.next())
  await waitFor(() =>
    expect([player.current.get()?.file.id, player.state.get().time]).toEqual([1, 0]),
  )
})

const songs = [aFile(2, { file_type: 'audio', duration: 60 }), aFile(1, { file_type: 'audio' })]

test.each([
  ['Next', 0, () => player.next()],
  ['a click in the queue', 0, () => player.jumpTo(1)],
  [
    'a list while nothing plays',
    0,
    () => {
      player.close()
      player.playSongs(songs, 1)
    },
  ],
  [
    'the queue’s return after a film',
    1,
    () => {
      player.stop()
      loadKeptQueue('when-seen')
    },
  ],
])('long audio that is started by %s goes to the newer place', async (_, first, start) => {
  await open(aFile(3))
  serve()
  act(() => player.playSongs(songs, first))
  watchElsewhere(282)
  act(start)
  await waitFor(() => expect(player.state.get().time).toBe(282))
})

test('a paused book resumes in the chapter that another device has reached', async () => {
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
    book: true,
  } as const
  const chapter = (id: number, more = {}) => aFile(id, { file_type: 'audio', work, ...more })
  const book = (play: MediaFile) =>
    answer('GET /api/works/{id}', aWork(5, { kind: 'album', play, files: [chapter(1), play] }))
  server.use(book(chapter(2)))
  const { opens, play, pause } = await open(chapter(1))
  await waitFor(() => expect(player.queue.get().songs).toHaveLength(2))
  opens()
  play()
  pause()
  server.use(book(chapter(2, { start_at: 40, progress_updated: LATER })))
  play()
  await waitFor(() => expect(player.current.get()).toMatchObject({ file: { id: 2 }, start: 40 }))
})
