import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
import { act, render, screen } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { expect, test } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { answer, failing, server } from '@/testing/server'
import { ServerSettings } from './server-settings'

type Setting = Schemas['ServerSetting']

const common = { about: '', node_id: '', node_name: '', value: '', fixed: '' }
const apps: Setting = { ...common, name: 'APPS', kind: 'switch', title: 'Apps', value: 'off' }
const address: Setting = { ...common, name: 'URL', kind: 'address', title: 'Address' }
const cache: Setting = {
  ...common,
  name: 'SIZE',
  kind: 'size',
  title: 'Cache',
  node_id: 'b',
  node_name: 'pi',
  value: String(2 ** 31),
}
const bots: Setting = {
  ...common,
  name: 'BOTS',
  kind: 'bots',
  title: 'Bots',
  bots: [{ id: 7, username: 'seven_bot' }],
}

const listing = (...settings: Setting[]) => answer('GET /api/admin/settings', { settings })

function open(...settings: Setting[]) {
  const asked: Schemas['ChangeSetting'][] = []
  const accepting = answer(
    'POST /api/admin/settings',
    ({ body }) => ({ id: String(asked.push(body)), state: 'restarting' as const, problem: '' }),
    202,
  )
  server.use(listing(...settings), accepting)
  const client = new QueryClient()
  const user = userEvent.setup()
  render(
    <QueryClientProvider client={client}>
      <ServerSettings />
    </QueryClientProvider>,
  )
  const press = async (name: string) => user.click(await screen.findByRole('button', { name }))
  async function poll(handler: typeof accepting) {
    server.use(handler)
    await act(() => client.refetchQueries())
  }
  return { asked, accepting, user, press, poll }
}

test('a switch warns of the pause, and the page shows the result after the restart', async () => {
  const { asked, press, poll } = open(apps)
  await press('Turn on: Apps')
  expect(screen.getByRole('dialog')).toHaveTextContent('films pause for a moment')
  await press('Turn on and restart')
  await screen.findByText('Restarting…')
  expect(asked).toEqual([{ name: 'APPS', node_id: '', value: 'on', confirmed: false }])
  await poll(failing('GET /api/admin/settings', 500, 'internal'))
  screen.getByText('Restarting…')
  await poll(
    listing({ ...apps, value: 'on', last_change: { id: '1', state: 'done', problem: '' } }),
  )
  await screen.findByText('The change is in force.')
  screen.getByRole('button', { name: 'Turn off: Apps' })
})

test('the size goes to the named machine, and a failed restart says why', async () => {
  const { asked, user, press, poll } = open(cache)
  await press('Change: Cache of pi')
  await user.type(screen.getByLabelText('Size in GB'), '.5')
  await press('Change and restart')
  await screen.findByText('Restarting…')
  expect(asked).toMatchObject([{ node_id: 'b', value: '2560MiB' }])
  await poll(listing({ ...cache, last_change: { id: '1', state: 'failed', problem: 'No disk.' } }))
  expect(await screen.findByRole('alert')).toHaveTextContent('the old value is in force. No disk.')
  screen.getByText('2.0 GB')
})

test('a silent address needs a confirmation, which does not hold for another one', async () => {
  const { asked, accepting, user, press } = open(address)
  server.use(failing('POST /api/admin/settings', 409, 'address_silent'))
  await press('Change: Address')
  await user.type(screen.getByRole('textbox'), 'films.test{Enter}')
  await screen.findByRole('button', { name: 'Use it anyway' })
  await user.type(screen.getByRole('textbox'), ':81')
  await press('Change and restart')
  await screen.findByRole('alert')
  server.use(accepting)
  await press('Use it anyway')
  await screen.findByText(/open films.test:81/)
  expect(asked).toMatchObject([{ value: 'films.test:81', confirmed: true }])
})

test('a bot is added by its token, and removed by its id', async () => {
  const { asked, user, press } = open(bots)
  await press('Remove: @seven_bot')
  screen.getByText(/Without a helper bot/)
  await press('Remove and restart')
  await screen.findByText('Restarting…')
  await press('Add: Bots')
  await user.type(screen.getByLabelText('Token of the bot'), '8:secret{Enter}')
  await expect.poll(() => document.body.innerHTML).not.toContain('secret')
  expect(asked).toMatchObject([{ remove_bot: 7 }, { value: '8:secret' }])
})

test('a fixed setting has its reason, and no buttons', async () => {
  open({ ...bots, fixed: 'It is in .env.' })
  await screen.findByText('Fixed: It is in .env.')
  screen.getByText('@seven_bot')
  expect(screen.queryByRole('button')).toBeNull()
})

const https: Setting = {
  ...common,
  name: 'HTTPS_NAME',
  kind: 'https',
  title: 'HTTPS',
  https: { origin: '', address: '', steps: [] },
}

function httpsOn(origin: string, ...steps: Schemas['HttpsStep'][]): Setting {
  const last_change = { id: '1', state: 'done', problem: '' } as const
  const state = { origin, address: '192.168.1.20', steps }
  return { ...https, value: 'films.duckdns.org', last_change, https: state }
}

test('HTTPS is turned on with a name and a token, and shows each step', async () => {
  const { asked, accepting, user, press, poll } = open(https)
  server.use(failing('POST /api/admin/settings', 422, 'invalid'))
  await press('Turn on: HTTPS')
  screen.getByRole('link', { name: 'the terms of Let’s Encrypt' })
  await user.type(screen.getByLabelText('Name'), 'films')
  await user.type(screen.getByLabelText('Token'), 'secre{Enter}')
  await screen.findByRole('alert')
  server.use(accepting)
  await user.type(screen.getByLabelText('Token'), 't{Enter}')
  await screen.findByText('Restarting…')
  expect(asked).toMatchObject([{ value: 'films', token: 'secret', address: '' }])
  expect(document.body.innerHTML).not.toContain('secret')

  const named = { state: 'done', text: 'It points here.' } as const
  await poll(listing(httpsOn('', named, { state: 'failed', text: 'Too many orders.' })))
  expect((await screen.findByRole('img', { name: 'Failed' })).parentElement).toHaveTextContent(
    'Too many orders.',
  )
  expect(screen.queryByRole('link')).toBeNull()
  const origin = 'https://films.duckdns.org:8443'
  await poll(listing(httpsOn(origin, named)))
  expect(await screen.findByRole('link')).toHaveAttribute('href', origin)
})

test('a change of HTTPS keeps its token and its address, and turning it off warns', async () => {
  const { asked, press, poll } = open({ ...httpsOn(''), last_change: undefined })
  await press('Change: HTTPS')
  await press('Change and restart')
  await screen.findByText('Restarting…')
  await poll(listing(httpsOn('')))
  await press('Turn off: HTTPS')
  screen.getByText(/stop working/)
  await press('Turn off and restart')
  await expect
    .poll(() => asked)
    .toMatchObject([
      { value: 'films.duckdns.org', token: '', address: '192.168.1.20' },
      { off: true },
    ])
})

const rate: Setting = { ...common, name: 'RATE', kind: 'rate', title: 'Speed', value: '0' }

test('a speed is entered in either unit, and an empty one removes the limit', async () => {
  const { asked, user, press, poll } = open(rate)
  await screen.findByText('No limit')
  await press('Change: Speed')
  expect(screen.getByRole('dialog')).not.toHaveTextContent('restart')
  await user.type(screen.getByLabelText('Highest speed in Mbit/s'), '1,000{Enter}')
  expect(screen.getByRole('alert')).toHaveTextContent('Enter a number')
  await user.clear(screen.getByRole('textbox'))
  await user.type(screen.getByRole('textbox'), '2,5')
  await press('MB/s')
  await press('Save')
  await poll(listing({ ...rate, value: '2500000' }))
  await screen.findByText('20 Mbit/s (2.4 MB/s)')
  await press('Change: Speed')
  expect(screen.getByRole('textbox')).toHaveValue('20')
  await user.clear(screen.getByRole('textbox'))
  await press('Save')
  await expect
    .poll(() => asked)
    .toEqual([
      { name: 'RATE', value: '2621440' },
      { name: 'RATE', off: true },
    ])
})

test('the night has two hours, and a fixed limit has no button', async () => {
  const { asked, user, press } = open(
    { ...common, name: 'NIGHT', kind: 'hours', title: 'Night', value: '2-6' },
    { ...rate, kind: 'amount', value: String(20 * 2 ** 30), fixed: 'It is in .env.' },
  )
  await screen.findByText('From 2:00 until 6:00')
  screen.getByText('20 GB a day')
  expect(screen.getAllByRole('button')).toHaveLength(1)
  await press('Change: Night')
  await user.type(screen.getByLabelText(/From/), '3{Enter}')
  await expect.poll(() => asked).toEqual([{ name: 'NIGHT', value: '23-6' }])
})
