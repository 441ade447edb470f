import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { readKept, writeKept } from '@/lib/preferences'
import { shownViewer } from '@/lib/viewer'
import { aFile, aList } from '@/testing/fixtures'
import { progressKept } from '@/testing/player'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'
import { player } from '../engine/player'

const song = (id: number) => aFile(id, { file_type: 'audio', duration: 200 })
const viewer = () => shownViewer.get() ?? ''
const stored = () => readKept(viewer(), 'queue')

/** Plays song 2 of three, at second 42. */
async function listen() {
  server.use(
    progressKept(),
    answer('GET /api/files', ({ query }) =>
      aList((query.get('ids')?.split(',') ?? []).map(Number).map(song)),
    ),
  )
  const { client } = renderApp('/settings')
  await screen.findByRole('heading', { name: 'Theme' })
  await waitFor(() => expect(client.getQueryData(['kept-queue'])).toBe(true))
  act(() => player.playSongs([1, 2, 3].map(song), 1))
  act(() => player.seek(42))
}

function storeElsewhere(songs: number[]) {
  writeKept(viewer(), 'queue', { songs, at: 0, repeat: 'off', time: 7 })
  fireEvent(window, new Event('storage'))
}

const wantQueue = (songs: number[], id: number, state: { time: number; playing: boolean }) =>
  waitFor(() =>
    expect([
      player.queue.get().songs.map(({ file }) => file.id),
      player.current.get()?.file.id,
      player.state.get(),
    ]).toMatchObject([songs, id, state]),
  )

test('a tab that plays takes the songs that another tab has added, and plays on', async () => {
  await listen()
  storeElsewhere([1, 2, 3, 4])
  act(() => player.seek(50))
  await wantQueue([1, 2, 3, 4], 2, { time: 50, playing: true })
  act(() => player.next())
  expect(stored()).toMatchObject({ songs: [1, 2, 3, 4], at: 2 })
})

test('a tab that plays on replaces the new queue of another tab only by a change', async () => {
  await listen()
  storeElsewhere([8, 9])
  act(() => player.next())
  await wantQueue([1, 2, 3], 3, { time: 0, playing: true })
  expect(stored()).toMatchObject({ songs: [8, 9] })
  act(() => void player.addSongs([song(4)], 'last'))
  expect(stored()).toMatchObject({ songs: [1, 2, 3, 4] })
})

test.each([
  ['is paused', () => player.toggle()],
  ['has no queue', () => player.close()],
])('a tab that %s shows the queue of another tab', async (_, happen) => {
  await listen()
  act(happen)
  storeElsewhere([8, 9])
  await wantQueue([8, 9], 8, { time: 7, playing: false })
})

test('a paused tab that adds a song keeps the second that another tab has reached', async () => {
  await listen()
  act(() => player.toggle())
  writeKept(viewer(), 'queue', { songs: [1, 2, 3], at: 1, repeat: 'off', time: 90 })
  act(() => void player.addSongs([song(4)], 'last'))
  expect(stored()).toMatchObject({ songs: [1, 2, 3, 4], time: 90 })
})
