import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { Channel } from '@/lib/channels'
import { aChannel } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, failing, server } from '@/testing/server'

const button = (name: string) => screen.findByRole('button', { name })

test('the empty library leads to a candidate, which is refused and then attached', async () => {
  const channels: Channel[] = []
  const candidates = [{ channel_id: -1002000000001, title: 'Cinema' }]
  server.use(
    answer('GET /api/channels', () => ({ channels, candidates })),
    failing('POST /api/channels', 422, 'channel_protected'),
  )
  const { user } = renderApp('/library')
  await user.click(await screen.findByRole('link', { name: 'Attach a channel' }))
  await screen.findByText(/Search for @teleplay_bot/)
  await user.click(await button('Attach Cinema'))
  await screen.findByText(/It is channel_protected/)

  const scanning = aChannel({ state: 'scanning', scanned: 200, scan_end: 800 })
  server.use(answer('POST /api/channels', () => (channels[0] = scanning), 201))
  await user.click(await button('Attach Cinema'))
  expect(await screen.findByRole('progressbar')).toHaveAttribute('aria-valuenow', '25')
  expect(screen.getByText('Open folder')).toHaveAttribute('href', '/folder/5')
})

test('a channel that is not listed is attached by the link of a post', async () => {
  const channels: Channel[] = []
  server.use(
    answer('GET /api/channels', () => ({ channels, candidates: [] })),
    answer('POST /api/channels', ({ body }) => (channels[0] = aChannel(body)), 201),
  )
  const { user } = renderApp('/settings/channels')
  await user.click(await button('Attach'))
  await screen.findByText(/Paste a link that begins with/)
  await user.click(screen.getByLabelText(/If it does not appear/))
  await user.paste('https://t.me/c/1234567890/57')
  await user.keyboard('{Enter}')
  await screen.findByText('Up to date · 3,000 files')
  expect(channels[0]?.channel_id).toBe(-1001234567890)
})

test('a lost channel has a remedy, is scanned again, and is detached after a question', async () => {
  const channels = [aChannel({ state: 'no_access' })]
  const found = aChannel({ bots_without_access: [41, 42] })
  server.use(
    answer('GET /api/channels', () => ({ channels, candidates: [] })),
    answer('POST /api/channels/{id}/scan', () => (channels[0] = found), 202),
    answer('DELETE /api/channels/{id}', () => void channels.pop(), 204),
  )
  const { user } = renderApp('/settings/channels')
  await screen.findByText(/both @teleplay_bot and you are its administrators/)
  await user.click(await button('Scan again: Cinema'))
  await screen.findByText(/2 helper bots are not in this channel \(id 41, 42\)/)

  await user.click(await button('Detach Cinema'))
  const dialog = within(screen.getByRole('dialog'))
  await dialog.findByText(/Last copies at home stay.*“Recovered”/)
  dialog.getByText(/attach the channel again/)
  expect(channels).toHaveLength(1)
  await user.click(dialog.getByText('Detach'))
  await screen.findByText('Detached “Cinema”.')
  expect(channels).toEqual([])
})

test('the owner corrects what a channel is for', async () => {
  const channel = aChannel({ found_content: 'films' })
  server.use(
    answer('GET /api/channels', () => ({ channels: [channel], candidates: [] })),
    answer(
      'PUT /api/channels/{id}/content',
      ({ body }) => void Object.assign(channel, { chosen_content: body.content }),
      204,
    ),
  )
  const { user } = renderApp('/settings/channels')
  await screen.findByText(/This is a film channel/)
  await user.click(await button('Photos'))
  await screen.findByText(/appear in Photos and on Home/)
})

test('a channel says that it is not followed, and what is out of reach', async () => {
  const channels = [aChannel({ problem: 'not_followed', out_of_reach: 200_000 })]
  server.use(answer('GET /api/channels', () => ({ channels, candidates: [] })))
  renderApp('/settings/channels')
  await screen.findByText(/cannot read the new posts of this channel/)
  screen.getByText(/only about the newest million posts/)
  expect(screen.queryByText(/Up to date/)).toBeNull()
})
