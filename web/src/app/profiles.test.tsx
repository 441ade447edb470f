import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, onTestFinished, test } from 'vitest'
import { progressSaved, saveProgress } from '@/features/player/api/save-progress'
import type { Schemas } from '@/lib/api.gen'
import { prefer, preferences, preferViewer } from '@/lib/preferences'
import { choosing } from '@/lib/profiles'
import { aCode, aFolder, anAuth, aProgress, aUser, tokens } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, failing, failure, hanging, server, unreachable } from '@/testing/server'

type Profile = Schemas['Profile']

const mia: Profile = { id: 12, name: 'Mia', child: true, folder_ids: [1], max_age: 6 }
const tom: Profile = { id: 13, name: 'Tom', child: false, folder_ids: [], max_age: null }

/** A server with one login, whose profile can be switched. Only adults see the folder "Horror". */
function family(start: { profile?: Profile; pin?: string; profiles?: Profile[] }) {
  prefer({ askedForPin: mia.id })
  const state = { profiles: [mia, tom], ...start, switches: [] as unknown[], asked: [] as string[] }
  const me = (): Schemas['User'] => ({
    ...aUser,
    profile: state.profile ?? null,
    has_pin: state.pin !== undefined,
    scope: state.profile?.child ? 'watch' : 'all',
  })
  const folders = () => [
    aFolder(1, 'Cartoons'),
    ...(state.profile?.child ? [] : [aFolder(2, 'Horror')]),
  ]
  const refuse = (code: string) => failure(403, code, code)
  server.use(
    answer('GET /api/auth/me', me),
    answer('POST /api/auth/refresh', () => ({ ...tokens, user: me() })),
    answer('GET /api/profiles', () => state.profiles),
    answer('GET /api/folders', folders),
    hanging('GET /api/languages'),
    http.post('/api/auth/profile', async ({ request }) => {
      const body = (await request.json()) as Schemas['SwitchProfile']
      state.switches.push(body)
      if (body.pin && body.pin !== state.pin) return refuse('wrong_pin')
      if (!body.pin && state.pin && state.profile?.child) return refuse('pin_required')
      state.profile = state.profiles.find(({ id }) => id === body.profile_id)
      return HttpResponse.json({ ...anAuth, user: me() })
    }),
  )
  const note = ({ request }: { request: Request }) =>
    void state.asked.push(new URL(request.url).pathname)
  server.events.on('request:start', note)
  onTestFinished(() => server.events.removeListener('request:start', note))
  return state
}

const button = (name: string | RegExp) => screen.findByRole('button', { name })
const heading = (name: string) => screen.findByRole('heading', { name })

function renderChosen(address: string) {
  choosing.set('chosen')
  return renderApp(address)
}

test('a person without profiles is not asked, and has no command to switch', async () => {
  family({ profiles: [] })
  const { user } = renderApp('/')
  await user.click(await button('Account, Ada Lovelace'))
  expect(screen.getAllByRole('menuitem').map((one) => one.textContent)).toEqual(['Log out'])
})

test('nothing of the library is read before the choice, and an adult needs the PIN', async () => {
  const state = family({ pin: '2468' })
  const { user } = renderApp('/library')
  await user.click(await button(/^Tom/))
  await user.keyboard('246{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent('A PIN has 4 to 8 digits.')
  await user.keyboard('9{Enter}')
  await screen.findByText('This PIN is wrong. Try again.')
  expect(new Set(state.asked)).toEqual(
    new Set(['/api/auth/me', '/api/profiles', '/api/auth/lock', '/api/auth/profile']),
  )
  for (const name of ['2', '4', '5', 'Delete the last digit', '6', '8', 'OK'])
    await user.click(await button(name))
  await button('Account, Tom')
  expect(state.switches).toEqual([
    { profile_id: 13, pin: '2469' },
    { profile_id: 13, pin: '2468' },
  ])
})

test('the second click of a double click does not press what the next screen has in its place', async () => {
  family({ pin: '2468' })
  const { user } = renderApp('/')
  await user.click(await button(/^Tom/))
  fireEvent.click(await button('5'), { detail: 2 })
  expect(screen.getByRole('status')).toHaveTextContent('Digits entered: 0')
  await user.dblClick(await button('5'))
  expect(screen.getByRole('status')).toHaveTextContent('Digits entered: 2')
  await user.click(await button('Cancel'))
  fireEvent.click(screen.getByRole('checkbox'), { detail: 2 })
  expect(screen.getByRole('checkbox')).not.toBeChecked()
})

test('a PIN may be typed with Arabic or Hindi digits', async () => {
  family({ pin: '2468' })
  const { user } = renderApp('/')
  await user.click(await button(/^Tom/))
  await user.keyboard('٢٤६८{Enter}')
  await button('Account, Tom')
})

test('a server whose database is away offers no choice of a language', async () => {
  family({ profile: mia })
  const { client } = renderChosen('/settings')
  await heading('Settings')
  expect(screen.queryByRole('heading', { name: 'App language' })).toBeNull()
  act(() => void client.setQueryData<object>(['me'], (me) => ({ ...me, language: 'es' })))
  await button('App language: Español')
})

test('the PIN pad says how long to wait after too many guesses', async () => {
  family({ pin: '2468' })
  server.use(failing('POST /api/auth/profile', 429, 'slow_down', { 'Retry-After': '300' }))
  const { user } = renderApp('/')
  await user.click(await button(/^Ada/))
  await user.keyboard('1111{Enter}')
  await screen.findByText('Too many wrong PINs. Try again in 5 minutes.')
})

test('the library stays closed while the profiles cannot be read', async () => {
  family({})
  server.use(unreachable('GET /api/profiles'))
  renderApp('/')
  await heading('Can’t reach TelePlay')
})

test('a new login needs no PIN, so that a forgotten one can be replaced', async () => {
  const state = family({ pin: '2468' })
  choosing.set('logged-in')
  const { user } = renderApp('/')
  await user.click(await button(/^Ada/))
  await button('Account, Ada Lovelace')
  expect(state.switches).toEqual([])
})

test('a device that is only one viewer’s does not ask while it has this viewer', async () => {
  const state = family({})
  const { user } = renderApp('/')
  await user.click(await screen.findByRole('checkbox', { name: /Only I use this device/ }))
  await user.click(await button(/^Tom/))
  await button('Account, Tom')
  act(() => choosing.set('opened'))
  await waitFor(() => expect(choosing.get()).toBe('chosen'))

  state.profile = mia
  act(() => preferViewer('7/12'))
  await button('Account, Mia')
  act(() => choosing.set('opened'))
  await heading('Who is watching?')
})

test('a device that was only one viewer’s asks again when the tick is taken away', async () => {
  family({})
  prefer({ owner: String(aUser.id) })
  const { user } = renderChosen('/')
  await user.click(await button(/^Account/))
  await user.click(screen.getByRole('menuitem', { name: 'Switch profile' }))
  await user.click(await screen.findByRole('checkbox', { checked: true }))
  await user.click(await button(/^Ada/))
  await button('Account, Ada Lovelace')
  act(() => choosing.set('opened'))
  await heading('Who is watching?')
})

test('after a switch, neither the screens nor Back nor the searches show the viewer before', async () => {
  const state = family({ pin: '2468' })
  const { user, router, client } = renderChosen('/folder/2')
  await heading('Horror')
  prefer({ searches: ['axe murder'] })
  await act(() => router.navigate({ to: '/library' }))
  await user.click(await button(/^Account/))
  await user.click(screen.getByRole('menuitem', { name: 'Switch profile' }))
  await heading('Who is watching?')
  await user.keyboard('{Escape}')
  state.asked = []
  await user.click(await button(/^Mia/))
  await heading('Home')
  act(() => router.history.back())
  await waitFor(() =>
    expect(router.history.location).toMatchObject({ href: '/', state: { __TSR_index: 0 } }),
  )
  await heading('Home')
  expect(JSON.stringify(client.getQueriesData({}))).not.toContain('Horror')
  expect(preferences.get().searches).toEqual([])
  expect(state.asked.filter((path) => /trash|keeps|uploads/.test(path))).toEqual([])
})

test('a tab drops its screens when another tab switches, before the server has answered', async () => {
  family({})
  const { client } = renderChosen('/folder/2')
  await heading('Horror')
  server.use(hanging('GET /api/auth/me'))
  act(() => preferViewer('7/12'))
  expect(document.body).not.toHaveTextContent('Horror')
  expect(JSON.stringify(client.getQueriesData({}))).not.toContain('Horror')
})

test('unsent progress waits for its own viewer, also if a renewal brings another one', async () => {
  const state = family({})
  renderChosen('/')
  await button('Account, Ada Lovelace')
  const savedFor: unknown[] = []
  server.use(
    http.put(
      '/api/files/5/progress',
      () => {
        state.profile = mia
        return failure(401, 'token_expired')
      },
      { once: true },
    ),
    http.put('/api/files/5/progress', () => {
      savedFor.push(state.profile?.name ?? 'Ada')
      return HttpResponse.json(aProgress)
    }),
  )
  saveProgress(5, { position: 60 })
  await button('Account, Mia')
  await progressSaved()
  expect(savedFor).toEqual([])

  state.profile = undefined
  act(() => preferViewer('7'))
  await button('Account, Ada Lovelace')
  await progressSaved()
  expect(savedFor).toEqual(['Ada'])
})

test('a child is offered nothing that changes the library', async () => {
  const state = family({ profile: mia })
  const { user, router } = renderChosen('/folder/1')
  await heading('Cartoons')
  await heading('Nothing in this folder yet')
  expect(document.body).not.toHaveTextContent(/Trash|New folder|Share|Add files|Drop /)
  await user.keyboard('ngt?')
  expect(await screen.findByRole('dialog')).not.toHaveTextContent(/Delete|Rename|Move|Trash/)
  for (const [to, instead] of [
    ['/trash', '/'],
    ['/settings/account', '/settings'],
    ['/tidy', '/'],
    ['/settings/profiles', '/settings'],
  ] as const) {
    act(() => router.history.push(to))
    await waitFor(() => expect(router.state.resolvedLocation?.href).toBe(instead))
  }
  await heading('Keyboard')
  expect(screen.queryByText('Connect a device')).toBeNull()
  expect(screen.queryByRole('link', { name: /Account|Profiles|Tidy up/ })).toBeNull()
  expect(
    state.asked.filter((path) => /trash|keeps|sessions|lookups|tidy|bot-?folder/.test(path)),
  ).toEqual([])
})

test('a child’s profile logs out only with the PIN, and stays a child’s until then', async () => {
  const state = family({ profile: mia, pin: '2468' })
  server.use(
    answer('POST /api/auth/logout', { message: 'Logged out.' }),
    hanging('POST /api/auth/code/generate'),
  )
  const { user, router } = renderChosen('/')
  await user.click(await button('Account, Mia'))
  await user.click(screen.getByRole('menuitem', { name: 'Log out' }))
  await heading('Enter the PIN')
  expect(state.asked).not.toContain('/api/auth/logout')
  await user.keyboard('2468{Enter}')
  await waitFor(() => expect(router.state.location.pathname).toBe('/login'))
  expect(state.switches).toEqual([{ profile_id: 12, pin: '2468' }])
})

test.each([
  ['/login', '/api/auth/code/generate'],
  [`/auth#k=${'a'.repeat(43)}`, '/api/auth/web-link'],
])('in a child’s profile, %s asks for the PIN first', async (address, login) => {
  const state = family({ profile: mia, pin: '2468' })
  server.use(
    answer('POST /api/auth/code/generate', aCode),
    hanging('POST /api/auth/code/verify'),
    hanging('POST /api/auth/web-link'),
  )
  preferViewer('7/12')
  const { user } = renderApp(address)
  await heading('Enter the PIN')
  expect(state.asked).not.toContain(login)
  await user.keyboard('2468{Enter}')
  await waitFor(() => expect(state.asked).toContain(login))
})

test('a child needs a limit, and keeps a folder that is no longer available', async () => {
  family({ profiles: [{ ...mia, folder_ids: [99], max_age: null, autoplay: false }] })
  const sent: unknown[] = []
  server.use(answer('PATCH /api/profiles/{id}', ({ body }) => (sent.push(body), mia)))
  const { user } = renderChosen('/settings/profiles')
  await user.click(await button('Edit Mia'))
  const lost = within(screen.getByRole('group', { name: 'A folder that is no longer available' }))
  await user.click(lost.getByRole('button', { name: 'No' }))
  await user.click(await button('Save'))
  expect(screen.getByRole('alert')).toHaveTextContent('Set an age limit, or choose at least one')
  await user.click(lost.getByRole('button', { name: 'Yes' }))
  await user.type(screen.getByRole('textbox', { name: /Age limit/ }), '40{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent('Enter an age from 0 to 21.')
  await user.keyboard('{Backspace}{Enter}')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(sent).toEqual([{ folder_ids: [99], max_age: 4 }])
})

test('a profile that becomes a child’s loses autoplay, unless the adult switches it on', async () => {
  family({ profiles: [{ ...tom, autoplay: true }] })
  const sent: unknown[] = []
  server.use(answer('PATCH /api/profiles/{id}', ({ body }) => (sent.push(body.autoplay), tom)))
  const { user } = renderChosen('/settings/profiles')
  await user.click(await button('Edit Tom'))
  await user.click(screen.getByRole('button', { name: /child/i }))
  await user.click(screen.getByRole('button', { name: 'On', pressed: false }))
  await user.type(screen.getByRole('textbox', { name: /Age limit/ }), '6{Enter}')
  await waitFor(() => expect(sent).toEqual([true]))
})
