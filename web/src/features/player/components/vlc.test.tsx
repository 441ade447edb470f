import { act, screen } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import * as downloads from '@/lib/download'
import * as links from '@/lib/external-player'
import type { Subtitle } from '@/lib/subtitles'
import { aFile } from '@/testing/fixtures'
import { open } from '@/testing/player'
import { player } from '../engine/player'

/** Opens a film, and passes it to VLC at 3:29. Returns the path of the saved playlist. */
async function leaveWith(place: Pick<Subtitle, 'track' | 'file' | 'url'>, corrected = false) {
  const saved = vi.spyOn(links, 'savePlaylist').mockResolvedValue()
  const film = await open(aFile(1))
  film.opens()
  film.play()
  film.at(209.7)
  await film.user.click(screen.getByRole('button', { name: 'More' }))
  const item = await screen.findByRole('menuitem', { name: 'Open in VLC' })
  const subtitle: Subtitle = {
    id: '',
    label: 'English',
    kind: 'text',
    ...place,
  }
  act(() => player.film.set({ ...player.film.get(), subtitle, times: { corrected, offers: [] } }))
  act(() => item.click())
  await screen.findByText(/^Saved a playlist/)
  return saved.mock.lastCall?.[0]
}

test('VLC gets the position, and the subtitles inside the film', async () => {
  expect(await leaveWith({ track: 0 })).toBe('/api/files/1/playlist.m3u?start=209&subtitle=0')
  expect(screen.queryByText(/subtitle file/)).toBeNull()
})

test.each([
  [false, ['/api/download/7']],
  [true, ['/api/subtitles/7/for/1', 'English.vtt']],
])('a subtitle file is offered as a download; corrected: %s', async (corrected, want) => {
  const saved = vi.spyOn(downloads, 'saveFrom').mockReturnValue()
  expect(await leaveWith({ file: 7, url: '/api/subtitles/7/for/1' }, corrected)).toBe(
    '/api/files/1/playlist.m3u?start=209',
  )
  act(() => screen.getByRole('button', { name: 'Download' }).click())
  expect(saved).toHaveBeenCalledWith(...want)
})
