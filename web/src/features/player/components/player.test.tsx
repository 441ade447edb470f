import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { http } from 'msw'
import { expect, test, vi } from 'vitest'
import * as links from '@/lib/external-player'
import { aFile } from '@/testing/fixtures'
import { open, saved, stream } from '@/testing/player'
import { renderApp } from '@/testing/render-app'
import { answer, failing, failure, hanging, server, unreachable } from '@/testing/server'
import { player } from '../engine/player'

vi.mock('../api/ticket', () => ({
  keepTicket: async (_id: number, _signal: AbortSignal, keep: (ticket: string) => void) => {
    await Promise.resolve()
    keep('tpt1.a.b')
  },
}))

const heading = (name: string) => screen.findByRole('heading', { name })

test('loading', async () => {
  server.use(hanging('GET /api/files/{id}'))
  renderApp('/watch/1')
  expect(await screen.findByLabelText('Loading')).toBeInTheDocument()
})

test('gone', async () => {
  server.use(failing('GET /api/files/{id}', 404, 'not_found'))
  renderApp('/watch/1')
  await heading('This file is not here any more')
})

test('error: another try brings it', async () => {
  server.use(unreachable('GET /api/files/{id}'))
  const { user } = renderApp('/watch/1')
  await heading('Can’t reach TelePlay')
  server.use(answer('GET /api/files/{id}', aFile(1, { file_type: 'document' })))
  await user.click(screen.getByRole('button', { name: 'Try again' }))
  await heading('Film 1')
})

test('a film: name and controls, but no size, and Download only in the menu', async () => {
  const { media, user } = await open(aFile(1))
  expect(media).toHaveAttribute('src', '/api/stream/1')
  expect(screen.queryByText(/700 MB|MP4/)).toBeNull()
  expect(screen.queryByText('Download')).toBeNull()
  await user.click(screen.getByRole('button', { name: 'More' }))
  expect(screen.getByRole('menuitem', { name: 'Download' })).toBeVisible()
  expect(screen.getByRole('slider', { name: 'Seek' })).toBeEnabled()
  expect(screen.queryByText(/Resumed/)).toBeNull()
})

test('Share fetches the stream link before the press that copies it', async () => {
  const asked = vi.spyOn(links, 'streamLink').mockResolvedValue('the link')
  const { user } = await open(aFile(1))
  await user.click(screen.getByRole('button', { name: 'More' }))
  await user.click(screen.getByRole('menuitem', { name: 'Share' }))
  expect(asked).toHaveBeenCalledOnce()
})

test('resumes where it was left, says so, and can start over', async () => {
  const { media, fire, user } = await open(aFile(1, { start_at: 125 }))
  expect(screen.getByText('Resumed at 2:05')).toBeInTheDocument()
  fire('loadedmetadata')
  expect(media.currentTime).toBe(125)
  await user.click(screen.getByRole('button', { name: 'Start over' }))
  expect(media.currentTime).toBe(0)
  expect(screen.queryByText('Resumed at 2:05')).toBeNull()
})

test('the note about the resumed place goes when the film is somewhere else', async () => {
  await open(aFile(1, { start_at: 125 }))
  act(() => player.seek(300))
  expect(screen.queryByText('Resumed at 2:05')).toBeNull()
})

test.each([
  ['its place', 550, 550],
  ['the beginning, if it was finished elsewhere', 600, 0],
])('a reload in the last minutes of a film returns to %s', async (_, last_pos, want) => {
  const { play, at, opens } = await open(aFile(1))
  opens()
  play()
  at(550)
  fireEvent(window, new Event('pagehide'))
  const watched = aFile(1, { completed: true, start_at: 0, last_pos })
  for (const start of [want, 0]) {
    cleanup()
    await open(watched)
    expect(player.state.get().time).toBe(start)
  }
})

test.each([
  ['?t=30', 30],
  ['?t=0', 0],
  ['?t=600', 125],
  ['?t=-5', 125],
  ['?t=soon', 125],
])('a film of 600 s that was left at 125 s starts with %s at %d s', async (search, time) => {
  const { media, fire } = await open(aFile(1, { start_at: 125 }), search)
  fire('loadedmetadata')
  expect(media.currentTime).toBe(time)
})

test('the address loses its second, so that a reload resumes at the saved place', async () => {
  const { router } = await open(aFile(1, { start_at: 125 }), '?t=90')
  await waitFor(() => expect(router.state.location.href).toBe('/watch/1'))
  expect(screen.getByRole('slider', { name: 'Seek' })).toHaveValue('90')
})

test('after a click on a control, Left and Right still seek', async () => {
  const { media, user, play, at } = await open(aFile(1))
  play()
  at(100)
  await user.click(screen.getByRole('button', { name: 'Mute' }))
  await user.keyboard('{ArrowRight}{ArrowRight}')
  expect(media.currentTime).toBe(110)
})

test('the controls stay for somebody who moves with the Tab key', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true })
  const { play, opens } = await open(aFile(1))
  play()
  opens()
  const mute = screen.getByRole('button', { name: 'Mute' })
  const restAfter = (key: string) => {
    act(() => mute.focus())
    fireEvent.keyDown(mute, { key })
    act(() => void vi.advanceTimersByTime(6_000))
    return [screen.getByRole('main').dataset.bare, document.activeElement?.getAttribute('title')]
  }
  expect(restAfter('Tab')).toEqual(['false', 'Mute'])
  expect(restAfter('ArrowDown')).toEqual(['true', 'Pause'])
  vi.useRealTimers()
})

test('keys', async () => {
  const { media, user, play, at } = await open(aFile(1))
  play()
  at(100)
  await user.keyboard('l')
  expect(media.currentTime).toBe(110)
  await user.keyboard('{ArrowLeft}j')
  expect(media.currentTime).toBe(95)
  await user.keyboard('9')
  expect(media.currentTime).toBe(540)
  await user.keyboard('m')
  expect(media.muted).toBe(true)
  const pause = vi.spyOn(media, 'pause')
  await user.keyboard('k')
  expect(pause).toHaveBeenCalledTimes(1)
})

test('the seek bar seeks when the drag ends', async () => {
  const { media } = await open(aFile(1))
  const bar = screen.getByRole<HTMLInputElement>('slider', { name: 'Seek' })
  fireEvent.input(bar, { target: { value: '480' } })
  expect(media.currentTime).toBe(0)
  fireEvent.change(bar, { target: { value: '480' } })
  expect(media.currentTime).toBe(480)
})

test('speed', async () => {
  const { media, user } = await open(aFile(1))
  await user.click(screen.getByRole('button', { name: /Speed/ }))
  await user.click(screen.getByRole('menuitemradio', { name: '1.5×' }))
  expect(media.playbackRate).toBe(1.5)
})

test('reports the place on pause and on leaving', async () => {
  const { media, play, pause, user } = await open(aFile(1))
  server.use(hanging('GET /api/folders'), hanging('GET /api/files'))
  play()
  media.currentTime = 33
  pause()
  await waitFor(() => expect(saved).toHaveLength(1))
  expect(saved[0]).toMatchObject({ position: 33, duration: 600 })
  expect(Date.parse(saved[0]?.at ?? '')).toBeGreaterThan(0)
  media.currentTime = 50
  await user.click(screen.getByRole('link', { name: 'Back to the library' }))
  await waitFor(() => expect(saved).toHaveLength(2))
  expect(saved[1]).toMatchObject({ position: 50 })
})

test('a film in a tab that nobody sees is loaded when somebody does', async () => {
  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  const { media } = await open(aFile(1))
  expect(media).not.toHaveAttribute('src')
  hidden.mockReturnValue(false)
  fireEvent(document, new Event('visibilitychange'))
  expect(media).toHaveAttribute('src', '/api/stream/1')
})

test('a film that AirPlay may send to a television has a ticket from the start', async () => {
  vi.stubGlobal('WebKitPlaybackTargetAvailabilityEvent', Event)
  const { media } = await open(aFile(1))
  await waitFor(() => expect(media).toHaveAttribute('src', '/api/stream/1?ticket=tpt1.a.b'))
  vi.unstubAllGlobals()
})

test('a drag that ends where it began gives the bar back to the film', async () => {
  const { play, at } = await open(aFile(1))
  play()
  const bar = screen.getByRole<HTMLInputElement>('slider', { name: 'Seek' })
  fireEvent.input(bar, { target: { value: '480' } })
  fireEvent.input(bar, { target: { value: '0' } })
  fireEvent.pointerUp(bar)
  await new Promise((resolve) => setTimeout(resolve))
  act(() => at(50))
  expect(bar).toHaveValue('50')
})

test('the touch that wakes the controls does nothing else', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true })
  const { media, play, opens } = await open(aFile(1))
  play()
  opens()
  const pause = vi.spyOn(media, 'pause')
  act(() => void vi.advanceTimersByTime(6_000))
  const tap = () => {
    fireEvent.pointerDown(media, { pointerType: 'touch', clientX: innerWidth / 2 })
    fireEvent.click(media, { clientX: innerWidth / 2 })
  }
  tap()
  expect(pause).not.toHaveBeenCalled()
  tap()
  expect(pause).toHaveBeenCalledTimes(1)
  vi.useRealTimers()
})

test('sound without a picture: says so', async () => {
  const { at, play, user } = await open(aFile(1))
  play()
  at(1.5)
  at(2.5)
  expect(await screen.findByText('No picture.')).toBeInTheDocument()
  await user.click(screen.getByRole('button', { name: 'Close' }))
  expect(screen.queryByText('No picture.')).toBeNull()
})

test('a picture without sound: says so', async () => {
  const { media, fire, play } = await open(aFile(1))
  Object.defineProperty(media, 'videoWidth', { value: 1280 })
  Object.defineProperty(media, 'webkitAudioDecodedByteCount', { value: 0 })
  play()
  media.currentTime = 2.5
  act(() => fire('timeupdate'))
  expect(await screen.findByText('No sound.')).toBeInTheDocument()
})

test('a film whose pixels the browser hides plays on, and is not read again', async () => {
  const getImageData = vi.fn(() => {
    throw new DOMException('The canvas has been tainted', 'SecurityError')
  })
  const context = { drawImage: () => undefined, getImageData }
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(context as never)
  const { media, play, at } = await open(aFile(1))
  Object.defineProperty(media, 'videoWidth', { value: 1280 })
  play()
  at(4)
  expect(getImageData).not.toHaveBeenCalled()
  at(6)
  at(8)
  expect(getImageData).toHaveBeenCalledTimes(1)
  expect(screen.getByRole('slider', { name: 'Seek' })).toHaveValue('8')
})

test('a song has no full screen', async () => {
  await open(aFile(1, { file_type: 'audio', file_name: 'Song.flac' }))
  expect(screen.getByRole('button', { name: 'Pause' })).toBeInTheDocument()
  expect(screen.queryByRole('button', { name: 'Full screen' })).toBeNull()
})

/** Opens a photo whose original the browser cannot show, and returns the element that tries the server's JPEG. */
async function openHEIC() {
  const photo = () => screen.getByRole('img', { name: 'A.heic' })
  server.use(answer('GET /api/files/{id}', aFile(1, { file_type: 'image', file_name: 'A.heic' })))
  server.use(stream(206))
  renderApp('/watch/1')
  const first = await screen.findByRole('img', { name: 'A.heic' })
  fireEvent.error(first)
  await waitFor(() => expect(photo()).not.toBe(first))
  fireEvent.error(photo())
  await waitFor(() => expect(photo()).toHaveAttribute('src', '/api/files/1/picture'))
  return photo()
}

test('a photo that the browser cannot show comes as a JPEG', async () => {
  fireEvent.load(await openHEIC())
  expect(screen.queryByRole('alert')).toBeNull()
})

test('a photo that the server cannot convert is offered', async () => {
  server.use(http.get('/api/files/1/picture', () => failure(503, 'no_converter', 'Install vips.')))
  fireEvent.error(await openHEIC())
  await heading('This browser cannot show this photo')
  expect(screen.getByRole('alert')).toHaveTextContent('Install vips.')
  expect(screen.getByRole('alert')).toHaveTextContent('Download')
})

test('a document is offered', async () => {
  server.use(answer('GET /api/files/{id}', aFile(1, { file_type: 'document', file_name: 'A.pdf' })))
  renderApp('/watch/1')
  expect(await screen.findByRole('link', { name: 'Download 700 MB' })).toBeInTheDocument()
})
