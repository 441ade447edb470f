import { waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, test } from 'vitest'
import { aFile, aWork } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

test.each([
  ['/', '1'],
  ['/films/5', '3'],
])('%s prepares the film %s', async (address, id) => {
  const prepared: unknown[] = []
  const started = [1, 2].map((n) => aFile(n, { last_pos: 150, start_at: 150 }))
  const others = { next_up: [], recent: [], folders: [], rev: 1 }
  server.use(
    answer('GET /api/tv/browse', { continue_watching: started, ...others }),
    answer('GET /api/works/{id}', aWork(5, { play: aFile(3), files: [aFile(3)] })),
    http.post('/api/files/:id/prepare', async ({ params, request }) => {
      prepared.push([params.id, await request.json()])
      return HttpResponse.json({ message: 'Preparing.' }, { status: 202 })
    }),
  )
  renderApp(address)
  await waitFor(() => expect(prepared).toEqual([[id, { on_page: true }]]))
})
