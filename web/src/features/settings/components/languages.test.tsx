import { screen, waitFor, within } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

test('narration and subtitles for deaf people can be preferred', async () => {
  const sent = vi.fn()
  const stored: Omit<Schemas['Languages'], 'offered'> = {
    audio: [],
    subtitles: [],
    subtitle_mode: 'forced',
    default_subtitles: true,
    narration: true,
  }
  server.use(
    answer('GET /api/languages', { ...stored, offered: [] }),
    answer('PUT /api/languages', ({ body }) => (sent(body), { ...stored, offered: [] })),
  )
  const { user } = renderApp('/settings#languages')
  const press = async (group: RegExp, name: string) =>
    user.click(within(await screen.findByRole('group', { name: group })).getByText(name))
  await press(/for deaf people/, 'On')
  await press(/for blind people/, 'Off')
  await waitFor(() =>
    expect(sent.mock.calls).toEqual([
      [{ ...stored, deaf_subtitles: true }],
      [{ ...stored, deaf_subtitles: true, narration: false }],
    ]),
  )
})
