import { fireEvent, screen } from '@testing-library/react'
import { beforeEach, expect, test } from 'vitest'
import { aFile, aWork } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

const aFilm = (id: number) => aWork(id, { play: aFile(id), files: [aFile(id)] })
const button = (name: string) => screen.findByRole('button', { name })

beforeEach(() => {
  server.use(
    answer('GET /api/works', { works: [aFilm(1), aFilm(2)], total: 2, next_cursor: null }),
    answer('GET /api/works/{id}', ({ path }) => aFilm(Number(path.id))),
    answer('POST /api/files/batch-mark', { message: '' }),
  )
})

test.each([
  ['link', 'Work 1'],
  ['button', 'Surprise me'],
])('a double click on the %s %s presses nothing on the next screen', async (role, name) => {
  renderApp('/films')
  fireEvent.click(await screen.findByRole(role, { name }), { detail: 1 })
  const heart = await button('Favourite')
  expect(fireEvent.click(heart, { detail: 2 })).toBe(false)
})

test('a double click on the heart presses it once', async () => {
  renderApp('/films/1')
  const heart = await button('Favourite')
  fireEvent.click(heart, { detail: 1 })
  expect(fireEvent.click(heart, { detail: 2 })).toBe(false)
})

test('a double click in the bar of a selection does not open the card under it', async () => {
  const { user, router } = renderApp('/films')
  await user.click(await screen.findByRole('checkbox', { name: 'Select Work 1' }))
  fireEvent.click(await button('Clear the selection'), { detail: 1 })
  fireEvent.click(screen.getByRole('link', { name: 'Work 2' }), { detail: 2 })
  expect(router.history.location.pathname).toBe('/films')
})
