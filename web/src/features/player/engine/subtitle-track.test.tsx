import { waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, test, vi } from 'vitest'
import { toastError, toasts } from '@/components/ui/toast'
import { shownTexts } from '@/lib/texts/subtitles'
import { server } from '@/testing/server'
import { showFile } from './subtitle-track'

vi.mock('@/lib/pause', async (original) => ({
  ...(await original<object>()),
  pause: () => Promise.resolve(),
}))

/** Shows a subtitle file in which the browser finds these cues, and returns the messages. */
async function messagesFor(cues: { startTime: number; endTime: number }[], failures = 0) {
  server.use(
    http.get('/api/subtitles/1', () =>
      failures-- > 0 ? new HttpResponse(null, { status: 503 }) : HttpResponse.text('WEBVTT\n'),
    ),
  )
  vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:subtitles')
  // jsdom has no text tracks.
  const track = Object.assign(document.createElement('track'), { track: { cues } })
  const media = document.createElement('video')
  vi.spyOn(document, 'createElement').mockReturnValueOnce(track)
  // The track loads at once.
  vi.spyOn(track, 'addEventListener').mockImplementation((_, loaded) => {
    if (typeof loaded === 'function') loaded(new Event('load'))
  })
  showFile(
    { media, showCues: () => undefined },
    'English',
    '/api/subtitles/1',
    new AbortController().signal,
    { onLost: toastError },
  )
  await waitFor(() => expect(media).toContainElement(track))
  return toasts.get()
}

test('a subtitle file without readable text gets a message', async () => {
  expect(await messagesFor([])).toMatchObject([{ text: shownTexts.unreadable, failure: true }])
})

test('a subtitle file with text gets no message', async () => {
  expect(await messagesFor([{ startTime: 1, endTime: 3 }])).toEqual([])
})

test('a subtitle file appears after an outage, however long', async () => {
  expect(await messagesFor([{ startTime: 1, endTime: 3 }], 25)).toEqual([])
})
