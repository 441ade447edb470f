import { expect, request } from '@playwright/test'
import { button, forgiveFailedRequests, household, press, row, test, toasts } from './app'
import { check } from './axe'
import { film } from './household'

let films: number[]
const home = household(
  async ({ owner }) => {
    films = await owner.send([film('Lake.mp4', 3), film('Dunes.mp4', 3)])
  },
  { nodes: 2 },
)

test('W16, lost phone: logins have names that people recognise, and can be ended; app passwords', async ({
  page,
  browser,
}) => {
  const { owner, demo } = home()
  const phone = await browser.newPage({
    userAgent: 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_0 like Mac OS X) Version/17.0 Safari/604.1',
  })
  await phone.goto(await owner.loginLink())
  await button(phone, /log in as/i).click()
  await expect(button(phone, /account/i)).toBeVisible()

  await owner.open(page, '/settings')
  await page.getByRole('link', { name: 'Account' }).click()
  await expect(row(page, 'Your files')).toContainText('2 files · Videos 80 MB')
  await button(page, 'New app password').click()
  await page.getByLabel('Which player').fill('Kodi')
  await press(page, 'Enter')
  const password = await page.getByText(/^tpa1\./).innerText()
  const playlist = await page.getByText(/playlist\.m3u/).innerText()
  await check(page, 'app password')
  await press(page, 'Escape')
  await check(page, 'account')
  const kodi = await request.newContext({
    httpCredentials: { username: 'any', password, send: 'always' },
  })
  expect(await (await kodi.get(playlist)).text()).toContain('Lake.mp4')
  await button(page, 'Delete the app password Kodi').click()
  await expect(page.getByText(/^Created/)).toHaveCount(0)
  expect((await kodi.get(playlist)).status()).toBe(401)

  await button(page, 'New app password').click()
  await page.getByLabel('Which player').fill('NAS')
  await button(page.getByRole('dialog'), 'Upload').click()
  await check(page, 'scope of an app password')
  await button(page.getByRole('dialog'), 'Create').click()
  const headers = { Authorization: `Bearer ${await page.getByText(/^tpa1\./).innerText()}` }
  await expect(page.getByRole('dialog')).toContainText('teleplay upload')
  await press(page, 'Escape')
  await expect(row(page, 'App passwords')).toContainText('Only uploads')
  await check(page, 'scopes in the account')
  const status = async (path: string) => (await fetch(demo.ready.url + path, { headers })).status
  expect([await status('/api/uploads'), await status('/api/files')]).toEqual([200, 403])

  await button(page, 'Log out Safari on iPhone').click()
  await expect(phone).toHaveURL(`${demo.ready.url}/login`)
  await expect(page.getByText('Safari on iPhone')).toHaveCount(0)
  await phone.close()
})

test('a deleted link ends its film at both nodes within a minute @long', async () => {
  const { owner, demo } = home()
  const link = await owner.call<{ id: number; url: string }>('POST /api/links', {
    file_id: films[0],
  })
  const urls = demo.ready.nodes.map(({ url }) => url + new URL(link.url).pathname)
  const paused = await Promise.all(urls.map((url) => fetch(url)))
  await owner.call(`DELETE /api/links/${link.id}`)
  for (const url of urls) {
    const status = async () => (await fetch(url, { method: 'HEAD' })).status
    await expect.poll(status, { intervals: [2_000] }).toBe(404)
  }
  for (const stream of paused) await expect(stream.arrayBuffer()).rejects.toThrow()
})

test('W16, where the space goes: people with their space; only administrators see them', async ({
  page,
  faults,
}) => {
  const [owner, member] = [home().owner, await home().member()]
  const { password } = await member.call<{ password: string }>('POST /api/auth/app-passwords', {
    name: 'VLC',
  })
  const headers = { Authorization: `Basic ${btoa(`any:${password}`)}` }
  const playlist = () => fetch(`${home().demo.ready.url}/api/folders/0/playlist.m3u`, { headers })
  expect((await playlist()).status).toBe(200)
  await member.open(page, '/settings/people')
  await expect(page.getByRole('alert')).toHaveText('Only administrators can see this page.')
  await page.getByRole('link', { name: 'Account' }).click()
  await button(page, 'Log out everywhere').click()
  await button(page, 'Delete them').click()
  await check(page, 'log out everywhere')
  await button(page.getByRole('dialog'), 'Log out').click()
  await expect(page).toHaveURL(/\/login/)
  expect((await playlist()).status).toBe(401)

  await owner.open(page, '/settings/people')
  await expect(page.getByRole('main').getByRole('listitem')).toHaveText([
    /80 MB.*Administrator.*2 files/,
    /0 bytes.*0 files/,
  ])
  await check(page, 'people')
  await button(page, /^Log out /).click()
  await expect(page.getByRole('dialog')).toContainText('app password keep their access')
  await button(page, 'Delete them').click()
  const logout = page.waitForRequest(/\/admin\/users\/\d+\/logout$/)
  await button(page.getByRole('dialog'), 'Log out').click()
  expect((await logout).postDataJSON()).toEqual({ app_passwords: true })
  await expect(toasts(page)).toContainText('on all devices')
  forgiveFailedRequests(faults)
})

test('W16, what is wrong: nodes, bots with their waits, cache, streams and jobs; a node is drained', async ({
  page,
}) => {
  const { owner, demo } = home()
  await owner.open(page, '/settings/server')
  await expect(page.getByText('No problems found')).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText(/epoch|leader|Drain/)
  await button(page, 'Details').click()
  const nodes = page.getByRole('article')
  await expect(nodes).toHaveText([/leader.*Cache in memory.*\(main\)/, /Running/])
  await expect(row(page, 'Jobs')).toContainText('Thumbnails 0')

  const { ticket } = await owner.call<{ ticket: string }>(`POST /api/files/${films[0]}/ticket`)
  const stream = await fetch(`${demo.ready.url}/api/stream/${films[0]}?ticket=${ticket}`)
  await expect(nodes.first()).toContainText('1 stream')
  await owner.api.get(`/api/stream/${films[0]}`, { headers: { Range: 'bytes=30000000-34000000' } })
  await expect(page.getByRole('figure')).toContainText(/From Telegram: [\d.]+ Mbit/)
  await demo.control('/faults', {
    method: 'upload.getFile',
    do: { error: { code: 420, message: 'FLOOD_WAIT_300' } },
  })
  await owner.api.get(`/api/stream/${films[1]}`, { headers: { Range: 'bytes=20000000-20000001' } })
  await expect(page.getByText(/^Waits [45]:\d\d for Telegram$/).first()).toBeVisible()
  await check(page, 'server')
  await stream.body?.cancel()

  await button(nodes.last(), /^Drain /).click()
  await button(page.getByRole('dialog'), 'Drain').click()
  await expect(nodes.last()).toContainText('Stopped')
})
