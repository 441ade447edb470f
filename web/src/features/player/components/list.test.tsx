import { act, fireEvent, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { aFile } from '@/testing/fixtures'
import { open } from '@/testing/player'
import { answer, server } from '@/testing/server'
import { NO_QUEUE, queueOf, splitList, toggleShuffle } from '../core/queue'
import { player } from '../engine/player'

const song = (id: number) => aFile(id, { file_type: 'audio', duration: 60 })
const playing = () => player.current.get()?.file.id

test('a list continues through films and songs, and ends with its last entry', async () => {
  server.use(answer('GET /api/files/{id}/next', aFile(99)))
  const { router } = await open(aFile(1))
  act(() => player.playList([aFile(1), song(2), song(3), aFile(4)], 0))
  for (const id of [2, 3]) {
    act(() => player.next())
    expect(playing()).toBe(id)
  }
  const media = player.current.get()?.media ?? document.body
  Object.defineProperties(media, {
    currentTime: { value: 60, writable: true },
    duration: { value: 60 },
    readyState: { value: 4 },
  })
  for (const type of ['loadedmetadata', 'playing', 'timeupdate', 'ended'])
    fireEvent(media, new Event(type))
  await waitFor(() => expect(router.state.location.pathname).toBe('/watch/4'))
  await waitFor(() => expect(player.film.get().settings).toBeDefined())
  expect(player.film.get().next).toBeUndefined()
})

test.each(['open', 'playEpisode'] as const)(
  '%s leaves the list for a film outside it',
  async (way) => {
    await open(aFile(1))
    act(() => player.playList([aFile(1), aFile(2)], 0))
    act(() => player[way](aFile(7)))
    expect([playing(), player.queue.get()]).toEqual([7, NO_QUEUE])
  },
)

test('the songs between two films form the queue, and shuffling them keeps the rest', () => {
  const { songs, at, rest } = splitList([song(1), aFile(2), song(3), song(4), aFile(5)], 3)
  expect([songs, at]).toEqual([[song(3), song(4)], 1])
  expect(toggleShuffle({ ...queueOf(songs, at, 'off'), rest }, () => 0).rest).toEqual([aFile(5)])
})
