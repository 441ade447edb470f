import { cleanup, fireEvent, render } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { beforeEach, expect, test, vi } from 'vitest'
import { nodes } from '@/lib/nodes'
import { running } from '@/lib/running'
import { answer, server, unreachable } from '@/testing/server'
import { useFreshPage } from './use-fresh-page'

const reload = vi.fn()

function Page() {
  useFreshPage()
  return null
}

/** Hides the page, and waits until it has decided. */
async function hide() {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true)
  const look = vi.spyOn(nodes, 'look').mockClear()
  fireEvent(document, new Event('visibilitychange'))
  await look.mock.results[0]?.value
}

beforeEach(() => {
  reload.mockReset()
  vi.stubGlobal('location', { href: location.href, reload })
  server.use(answer('GET /health', { status: 'healthy' }))
  nodes.know([])
})

test('a hidden page is loaded again when a node has joined', async () => {
  render(<Page />)
  await hide()
  expect(reload).not.toHaveBeenCalled()
  nodes.know(['http://10.0.0.9:8000'])
  await hide()
  expect(reload).toHaveBeenCalledTimes(1)
})

test('but not while it plays a film, nor while its own node is away', async () => {
  nodes.know(['http://10.0.0.9:8000'])
  running.add('player')
  render(<Page />)
  await hide()
  running.delete('player')
  cleanup()
  const other = http.all('http://10.0.0.9:8000/health', () => HttpResponse.error())
  server.use(unreachable('GET /health'), other)
  render(<Page />)
  await hide()
  expect(reload).not.toHaveBeenCalled()
})
