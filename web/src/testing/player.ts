import { fireEvent, screen } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import type { MediaFile } from '@/lib/media-file'
import { renderApp } from './render-app'
import { answer, failure, server } from './server'

/** The positions that the server has got since the file was opened. */
export const saved: Schemas['SaveProgress'][] = []

export function progressKept() {
  return answer('PUT /api/files/{id}/progress', ({ body }) => {
    if (!body.keepalive) saved.push(body)
    return {
      id: 1,
      user_id: 7,
      file_id: 1,
      duration: null,
      completed: false,
      start_at: 0,
      updated_at: '2026-01-02T03:04:05.000Z',
      position: 0,
    }
  })
}

/** Opens a file; its media element is in the test's hands, and does what Chromium's does. */
export async function open(file: MediaFile, search = '') {
  saved.length = 0
  server.use(progressKept(), answer('GET /api/files/{id}', file))
  const app = renderApp(`/watch/${file.id}${search}`)
  const media = await screen.findByLabelText<HTMLMediaElement>(file.file_name)
  const put = (values: Record<string, unknown>) => {
    for (const [name, value] of Object.entries(values))
      Object.defineProperty(media, name, { value, configurable: true })
  }
  put({ readyState: 4, duration: file.duration, paused: true, error: null })
  const fire = (...types: string[]) => types.forEach((type) => fireEvent(media, new Event(type)))
  const load = vi.fn(() => {
    put({ readyState: 0, paused: true, error: null })
    media.currentTime = 0
  })
  const started = vi.fn(() => {
    put({ paused: false })
    return Promise.resolve()
  })
  put({ load, play: started })
  const play = () => {
    put({ paused: false })
    fire('play', 'canplay', 'playing', 'timeupdate')
  }
  const pause = () => {
    put({ paused: true })
    fire('pause')
  }
  const at = (time: number) => {
    media.currentTime = time
    fire('timeupdate')
  }
  /** An error, and the pause that Chromium makes of it. */
  const breaks = (code: number) => {
    put({ error: { code }, paused: true })
    fire('error', 'pause')
  }
  /** A load that gets its bytes. */
  const opens = () => {
    put({ readyState: 4 })
    fire('durationchange', 'loadedmetadata', 'seeking', 'seeked', 'canplay', 'playing')
  }
  return { ...app, media, fire, load, started, play, pause, at, breaks, opens }
}

/** What the stream answers to a question for one byte. */
export function stream(status: 206 | 410 | 503) {
  const code = status === 410 ? 'file_missing' : 'catalog_down'
  return http.get('/api/stream/:id', () =>
    status === 206 ? new HttpResponse(null, { status }) : failure(status, code),
  )
}

/** Gives jsdom text tracks without styles. Each file has one cue at second 10. It returns when the shown one starts. */
export function fakeTextTracks(): () => number | undefined {
  vi.stubGlobal('CSS', {})
  vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:subtitles')
  vi.spyOn(URL, 'revokeObjectURL').mockReturnValue()
  vi.spyOn(document, 'createElement').mockImplementation((tag: string) => {
    const element = document.createElementNS('http://www.w3.org/1999/xhtml', tag)
    if (tag !== 'track') return element
    return Object.assign(element, {
      track: { cues: [{ startTime: 10, endTime: 12 }] },
      addEventListener: (type: string, listener: () => void) => type === 'load' && listener(),
    })
  })
  return () => document.querySelector('track')?.track.cues?.[0]?.startTime
}
