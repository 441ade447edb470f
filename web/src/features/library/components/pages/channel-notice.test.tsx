import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { aChannel, aFolder } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

const channels = answer('GET /api/channels', {
  channels: [
    aChannel({ state: 'scanning', files: 0 }),
    aChannel({ id: 2, title: 'Other', folder_id: 6, state: 'protected' }),
  ],
  candidates: [],
})

test.each(['/', '/folder/5'])('%s shows the scan, and no other channel', async (address) => {
  server.use(channels, answer('GET /api/folders', [aFolder(5, 'Cinema')]))
  renderApp(address)
  const bar = await screen.findByRole('progressbar', { name: 'Scan of Cinema' })
  expect(bar).toHaveAttribute('aria-valuenow', '0')
  expect(screen.queryByText('Other')).toBeNull()
})

test('emptying the trash says that attached posts stay', async () => {
  server.use(
    channels,
    answer('GET /api/trash', { items: [], total: 1, page: 1, per_page: 1, days: 30 }),
  )
  const { user } = renderApp('/trash')
  await user.click(await screen.findByText('Empty the trash'))
  await screen.findByText(/their posts stay in Telegram/)
})
