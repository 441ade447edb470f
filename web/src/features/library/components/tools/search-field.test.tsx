import { act, fireEvent, screen } from '@testing-library/react'
import { expect, onTestFinished, test, vi } from 'vitest'
import { renderApp } from '@/testing/render-app'

/** Opens a screen, and stops the clock. */
async function open(address: string) {
  const { router } = renderApp(address)
  const field = await screen.findByRole('searchbox')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const type = (value: string) => fireEvent.change(field, { target: { value } })
  return { router, field, type }
}

const pause = () => act(() => vi.advanceTimersByTimeAsync(1000))

test('whoever opens another screen right after typing stays there', async () => {
  const { router, field, type } = await open('/search')
  type('salt')
  fireEvent.click(screen.getByRole('link', { name: 'Trash' }))
  await pause()
  expect(router.state.location.pathname).toBe('/trash')
  expect(field).toHaveValue('')
})

test('what is typed while the search screen opens is searched for', async () => {
  const { router, field, type } = await open('/trash')
  type('sa')
  act(() => void router.navigate({ to: '/search', search: { q: 's' } }))
  await pause()
  expect(router.state.location.href).toBe('/search?q=sa')
  expect(field).toHaveValue('sa')
})
