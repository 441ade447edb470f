import { act, screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { prefer } from '@/lib/preferences'
import { choosing, type Profile } from '@/lib/profiles'
import { anAuth, aUser } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, failure, server } from '@/testing/server'

const mia: Profile = { id: 12, name: 'Mia', child: true, folder_ids: [], max_age: 6 }

/** A server with one login that can be locked. */
function login(start: Partial<Schemas['User']>) {
  prefer({ askedForPin: undefined, owner: undefined })
  const me: Schemas['User'] = { ...aUser, scope: 'all', profile: null, has_pin: true, ...start }
  const state = {
    me,
    allowed: false,
    reports: [] as Schemas['PageReport'][],
    pins: [] as unknown[],
  }
  const refuse = (code: string) => failure(403, code, code)
  server.use(
    answer('GET /api/auth/me', () => me),
    answer('GET /api/profiles', [mia]),
    answer('PUT /api/auth/lock', ({ body }) => {
      state.reports.push(body)
      if (body.page_key === 'key') me.locked = false
      return { locked: me.locked === true, page_key: body.open && !me.locked ? 'key' : undefined }
    }),
    http.get('/api/people', () => (me.locked ? refuse('login_locked') : HttpResponse.json([]))),
    http.put('/api/auth/pin', async ({ request }) => {
      state.pins.push(await request.json())
      me.has_pin = true
      return new HttpResponse(null, { status: 204 })
    }),
    http.post('/api/auth/profile', () => {
      if (!me.has_pin && !state.allowed) return refuse('confirmation_required')
      Object.assign(me, { locked: false, profile: null, scope: 'all' })
      return HttpResponse.json({ ...anAuth, user: me })
    }),
  )
  return state
}

const button = (name: string | RegExp) => screen.findByRole('button', { name })
const chooser = () => screen.findByRole('heading', { name: 'Who is watching?' })

async function renderOpen(state: ReturnType<typeof login>, address = '/') {
  choosing.set('chosen')
  const app = renderApp(address)
  await button(/^Account/)
  await waitFor(() => expect(state.reports).not.toEqual([]))
  return app
}

test.each(['chosen', 'logged-in'] as const)('a locked login needs the PIN: %s', async (why) => {
  const state = login({ locked: true })
  choosing.set(why)
  const { user } = renderApp('/')
  await user.click(await button(/^Ada/))
  await waitFor(() => expect(state.reports).toEqual([{ auto_lock: true, open: false }]))
  await user.keyboard('2468{Enter}')
  await button('Account, Ada Lovelace')
  await waitFor(() => expect(state.reports.at(-1)).toEqual({ auto_lock: true, open: true }))
})

test('a device that is only one viewer’s asks for no lock', async () => {
  const state = login({})
  prefer({ owner: String(aUser.id) })
  await renderOpen(state)
  expect(state.reports).toEqual([{ auto_lock: false, open: true }])
})

test('a page whose reports were lost continues, and one that has slept asks', async () => {
  const state = login({})
  await renderOpen(state)
  await call('GET /api/people', {})
  state.me.locked = true
  expect(await call('GET /api/people', {})).toEqual([])

  state.me.locked = true
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 6 * 60_000)
  await act(() => expect(call('GET /api/people', {})).rejects.toThrow('login_locked'))
  await chooser()
})

test('a parent without a PIN is asked for one', async () => {
  const state = login({ has_pin: false })
  const { user } = await renderOpen(state)
  await user.type(await screen.findByLabelText(/New PIN/), '2468')
  await user.type(screen.getByLabelText('Repeat the PIN'), '2468{Enter}')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(state.pins).toEqual([{ pin: '2468' }])
})

test('removing the PIN sends the current one', async () => {
  const state = login({})
  const { user } = await renderOpen(state, '/settings/profiles')
  await user.click(await button('Remove the PIN'))
  await user.type(screen.getByLabelText('Current PIN'), '2468{Enter}')
  await waitFor(() => expect(state.pins).toEqual([{ pin: null, old_pin: '2468' }]))
})

test('without a PIN, a child’s page waits for the parent’s answer in the bot', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  onTestFinished(() => void vi.useRealTimers())
  const state = login({ has_pin: false, profile: mia, scope: 'watch' })
  const { user } = renderApp('/')
  await user.click(await button(/^Ada/))
  await screen.findByText(/to allow this in Telegram/)
  state.allowed = true
  await act(() => vi.advanceTimersByTimeAsync(2_000))
  await button('Account, Ada Lovelace')
})

test('a child’s page waits on for the answer after a lost request', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  onTestFinished(() => void vi.useRealTimers())
  const state = login({ has_pin: false, profile: mia, scope: 'watch' })
  const { user } = renderApp('/')
  await user.click(await button(/^Ada/))
  await screen.findByText(/to allow this in Telegram/)
  server.use(http.post('/api/auth/profile', () => HttpResponse.error(), { once: true }))
  state.allowed = true
  await act(() => vi.advanceTimersByTimeAsync(4_000))
  await button('Account, Ada Lovelace')
})

test('a child’s page that has stopped asking does not say that it waits', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  onTestFinished(() => void vi.useRealTimers())
  login({ has_pin: false, profile: mia, scope: 'watch' })
  const { user } = renderApp('/')
  await user.click(await button(/^Ada/))
  await screen.findByText(/to allow this in Telegram/)
  vi.setSystemTime(Date.now() + 5 * 60_000)
  await act(() => vi.advanceTimersByTimeAsync(2_000))
  await screen.findByRole('alert')
  expect(screen.queryByText(/to allow this in Telegram/)).toBeNull()
})
