import { fireEvent, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { prefer } from '@/lib/preferences'
import { aFile, aPlan, aUser, aWork } from '@/testing/fixtures'
import { fakeTextTracks, open } from '@/testing/player'
import { renderApp } from '@/testing/render-app'
import { answer, failing, server } from '@/testing/server'

const NOT_ALLOWED = /You may only watch this film/

/** A node that adds subtitles to the film 1, and remembers the chosen file. It returns what it has got. */
function node(can_add_subtitles?: boolean) {
  const got: string[] = []
  const files: Schemas['Subtitle'][] = []
  let chosen_subtitle_file: number | null = null
  server.use(
    answer('GET /api/works/{id}', aWork(1, { play: aFile(1) })),
    answer('GET /api/files/{id}/subtitles', () => files),
    answer('GET /api/files/{id}/playback-plan', () =>
      aPlan(['direct'], { can_add_subtitles, chosen_subtitle_file }),
    ),
    answer('GET /api/languages', {
      audio: [],
      subtitles: [],
      subtitle_mode: 'forced',
      default_subtitles: true,
      offered: [{ code: 'de', name: 'German' }],
    }),
    http.get('/api/subtitles/2/for/1', () => HttpResponse.text('WEBVTT\n')),
    http.patch<never, Schemas['ChooseTracks']>('/api/files/1/tracks', async ({ request }) => {
      chosen_subtitle_file = (await request.json()).subtitle_file ?? null
      return new HttpResponse(null, { status: 204 })
    }),
    http.post('/api/files/1/subtitles', ({ request }) => {
      const { search } = new URL(request.url)
      got.push(search)
      const errors = [{ field: 'language', message: 'Name it.' }]
      if (!search.includes('de'))
        return HttpResponse.json(
          { detail: '', code: 'invalid', request_id: '1', errors },
          { status: 422 },
        )
      files.push({
        id: 2,
        label: 'German',
        language: 'de',
        forced: false,
        url: '/api/subtitles/2/for/1',
      })
      return HttpResponse.json(files[0], { status: 201 })
    }),
  )
  return got
}

/** Drops a file as soon as the page takes subtitles. */
async function drop(name: string, hint: string | RegExp = /^Drop subtitles/) {
  await waitFor(() => {
    fireEvent.dragOver(document.body, { dataTransfer: { types: ['Files'], files: [] } })
    expect(screen.getByText(hint)).toBeInTheDocument()
  })
  const files = [new File(['1'], name)]
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files, items: [] } })
}

async function pick(entry: HTMLElement, name: string) {
  await waitFor(() => expect(document.querySelector('input[type=file]')).not.toBeNull())
  vi.spyOn(HTMLInputElement.prototype, 'click').mockImplementation(function (this: HTMLElement) {
    fireEvent.change(this, { target: { files: [new File(['1'], name)] } })
  })
  fireEvent.click(entry)
}

test('the player asks for the language of a picked file, and shows it', async () => {
  const got = node(true)
  const start = fakeTextTracks()
  const { user } = await open(aFile(1))
  await user.click(await screen.findByRole('button', { name: 'Subtitles' }))
  await pick(screen.getByRole('menuitem', { name: 'Add subtitles…' }), 'a&b.SRT')
  await user.selectOptions(await screen.findByRole('combobox', { name: 'Language' }), 'German')
  await user.click(screen.getByRole('button', { name: 'Add' }))
  await screen.findByText('Subtitles: German')
  await waitFor(() => expect(start()).toBe(10))
  expect(got).toEqual(['?name=a%26b.SRT', '?name=a%26b.SRT&language=de'])
})

test('the player says why a dropped file was not added', async () => {
  const got = node(true)
  await open(aFile(1))
  await drop('Film.mkv')
  await screen.findByText(/^“Film.mkv” is not a subtitle file/)
  expect(got).toEqual([])
  server.use(failing('POST /api/files/{id}/subtitles', 422, 'invalid'))
  await drop('empty.srt')
  await screen.findByText(/^“empty.srt” was not added\. It is invalid\.$/)
  server.use(failing('POST /api/files/{id}/subtitles', 403, 'forbidden'))
  await drop('late.srt')
  await screen.findByText(NOT_ALLOWED)
})

test('somebody who may not add gets no button, and a message after a drop', async () => {
  const got = node()
  await open(aFile(1))
  await drop('Film.de.srt', NOT_ALLOWED)
  expect(await screen.findByRole('alert')).toHaveTextContent(NOT_ALLOWED)
  expect(screen.queryByRole('button', { name: 'Subtitles' })).toBeNull()
  expect(got).toEqual([])
})

test('a television adds no subtitles', async () => {
  node(true)
  prefer({ layout: 'tv' })
  onTestFinished(() => prefer({ layout: 'desktop' }))
  await open(aFile(1))
  await screen.findByRole('button', { name: 'Audio' })
  expect(screen.queryByRole('button', { name: 'Subtitles' })).toBeNull()
})

test('a file that is dropped on the page of a film joins it, and its dialog shows it as chosen', async () => {
  node(true)
  renderApp('/films/1')
  await drop('Other.de.srt')
  await screen.findByRole('button', { name: 'German', pressed: true })
  expect(screen.queryByText('Other.de.srt')).toBeNull()
})

test('the dialog of a film adds a picked file, and shows its own errors', async () => {
  node(true)
  const { user } = renderApp('/films/1')
  await user.click(await screen.findByRole('button', { name: 'Audio and subtitles…' }))
  const add = await screen.findByRole('button', { name: 'Add subtitles…' })
  await pick(add, 'notes.txt')
  await waitFor(() => expect(screen.getByRole('dialog')).toHaveTextContent('not a subtitle file'))
  await pick(add, 'Film.de.ass')
  await screen.findByRole('button', { name: 'German', pressed: true })
  expect(screen.queryByRole('alert')).toBeNull()
})

test('a child gets a message after a drop on the page of a film', async () => {
  const got = node()
  server.use(answer('GET /api/auth/me', { ...aUser, scope: 'watch' }))
  renderApp('/films/1')
  await drop('Film.de.srt', NOT_ALLOWED)
  expect(await screen.findByRole('alert')).toHaveTextContent(NOT_ALLOWED)
  expect(got).toEqual([])
})
