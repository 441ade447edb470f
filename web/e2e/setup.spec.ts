import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { expect, test } from '@playwright/test'
import { check } from './axe'
import { Films, freePort } from './demo'
import { answers, launch } from './lone-node'
import { plays } from './screen'

interface Telegram {
  control_url: string
  dc_addrs: [string]
  bots: Record<0 | 1 | 2, { id: number; token: string }>
  users: Record<0 | 1, { id: number }>
}

const API_HASH = '0123456789abcdef0123456789abcdef'
const films = new Films()
const running: ChildProcess[] = []
let dir: string

test.beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'teleplay-setup-'))
})

test.afterEach(async () => {
  for (const child of running.reverse()) await kill(child)
  rmSync(dir, { recursive: true })
  films.remove()
})

async function kill(child: ChildProcess | undefined) {
  if (child?.kill('SIGKILL')) await once(child, 'exit')
}

/** Starts the program in the empty folder. */
function run(args: string[], env: Record<string, string>) {
  const child = launch(dir, env, args)
  running.push(child)
  return child
}

/** Starts the program, and returns what it prints up to a certain line. */
async function start(args: string[], last: RegExp, env: Record<string, string> = {}) {
  const child = run(args, env)
  let text = ''
  for await (const line of createInterface(child.stdout)) {
    text += `${line}\n`
    if (last.test(line)) return text
  }
  throw new Error(`teleplay ended after: ${text}`)
}

test('from an empty folder to a playing film, with a mistake at each step', async ({
  page,
  browser,
}) => {
  const ports = ['--listen=127.0.0.1:0', '--control=127.0.0.1:0']
  const fake = ['fake-telegram', '--json', '--users=2', '--public-key-out=key.pem', ...ports]
  const telegram = JSON.parse(await start(fake, /^\{/)) as Telegram
  const { bots, users } = telegram
  const inTelegram = async (method: string, path: string, body: object) => {
    const response = await fetch(telegram.control_url + path, {
      method,
      body: JSON.stringify(body),
    })
    expect(response.ok, await response.text()).toBe(true)
  }
  const setRole = (bot: 0 | 1, role: object) => inTelegram('PATCH', `/bots/${bots[bot].id}`, role)
  const write = (user: 0 | 1, message: object, bot: 0 | 2 = 0) =>
    inTelegram('POST', `/users/${users[user].id}/chats/${bots[bot].id}/messages`, message)
  await inTelegram('PATCH', '/settings', { api_hash: API_HASH })
  await inTelegram('PATCH', '/channels/1700000001', { title: '<b>Our films</b>' })
  const film = films.describe(films.indexLast())
  const postFilm = (channel: number, file_name: string) =>
    inTelegram('POST', `/channels/${channel}/messages`, {
      items: [{ text: 'Tonight' }, { media: { ...film, file_name } }],
    })
  await postFilm(1700000001, '@CineBay_Salt_Meadow_2019_720p.mp4')
  await setRole(0, { channel_role: 'none' })
  await setRole(1, { channel_role: 'none' })

  const port = await freePort()
  const address = `http://127.0.0.1:${port}`
  const machine = {
    TELEGRAM_DC_ADDR: telegram.dc_addrs[0],
    TELEGRAM_PUBLIC_KEY_FILE: 'key.pem',
    SERVER_HOST: '127.0.0.1',
    SERVER_PORT: String(port),
    PRIVATE_BIND: '127.0.0.1:0',
    LOG_LEVEL: 'error',
  }
  const printed = await start(['serve'], /type this code/, machine)
  const link = /http\S+#k=[0-9a-f]{32}$/m.exec(printed)?.[0] ?? ''
  const code = /code: (\d{3} \d{3})/.exec(printed)?.[1] ?? ''

  const faults: string[] = []
  page.on('pageerror', (error) => faults.push(error.message))
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
  const fill = async (label: string, text: string, button = 'Continue') => {
    await page.getByLabel(label).fill(text)
    await press(button)
  }
  const at = (name: string) => expect(page.getByRole('heading', { name })).toBeVisible()
  const refused = async (text: string, picture: string) => {
    await expect(page.getByRole('alert')).toContainText(text)
    await page.screenshot({ path: test.info().outputPath(`${picture}.png`), fullPage: true })
  }

  await test.step('the link and the code', async () => {
    await page.goto(link.slice(0, -1))
    await refused('This link is incomplete', '0-code')
    await page.goto(address)
    await fill('Code', '1234567', 'Begin')
    await refused('Tries left: 4', '0-code')
    await fill('Code', code, 'Begin')
    await at('API id and API hash')
    const other = await browser.newPage()
    await other.goto(link)
    await expect(other.getByText('Another browser has opened the set-up')).toBeVisible()
    await other.close()
  })

  await test.step('API id and hash', async () => {
    await page.getByLabel('API id').fill(' 1234567')
    await fill('API hash', API_HASH.slice(1))
    await refused('Telegram does not accept this API id with this API hash', '1-api')
    await fill('API hash', API_HASH)
  })

  await test.step('the bot', async () => {
    await fill('Token of the bot', bots[0].token.slice(0, -1))
    await refused('Telegram does not know its token', '2-bot')
    await fill('Token of the bot', `Use this token: ${bots[0].token} Keep it secure`)
    await at('Your channel')
    await page.goto(link) // the first browser may come back
    await expect(page.getByText('Bot: @teleplay_bot')).toBeVisible()
  })

  await test.step('the channel', async () => {
    await setRole(0, { channel_role: 'admin', rights: ['post', 'edit'] })
    await press('<b>Our films</b>')
    await refused('may not delete messages', '3-channel')
    await setRole(0, { rights: ['post', 'edit', 'delete'] })
    await press('<b>Our films</b>')
    await at('Your account')
  })

  await test.step('the account', async () => {
    await write(1, { text: 'hello' })
    await press(/^User 2/)
    await expect(page.getByText('Administrator: User 2')).toBeVisible()
    await press('Back')
    await write(0, { text: '/start' })
    await expect(page.getByRole('button', { name: /^User 1/ })).toBeVisible()
    await page.screenshot({ path: test.info().outputPath('4-account.png'), fullPage: true })
    await press(/^User 1/)
    await write(0, { media: film }) // too early, but it is not lost
  })

  await test.step('helper bots', async () => {
    await fill('Tokens of helper bots', bots[1].token)
    await refused('@teleplay_helper1_bot is not in the storage channel', '5-helpers')
    await setRole(1, { channel_role: 'admin' })
    await press('Continue')
  })

  await test.step('the address', async () => {
    await expect(page.getByLabel('Address')).toHaveValue(address)
    await fill('Address', new URL(telegram.control_url).host)
    await refused('another server responds there', '6-address')
    await fill('Address', address)
    await at('Save')
    await page.setViewportSize({ width: 390, height: 800 })
    await page.screenshot({ path: test.info().outputPath('7-save.png'), fullPage: true })
    await press('Add the 1 file of this channel')
  })

  await test.step('the film that was in the channel before plays', async () => {
    await page.getByRole('link', { name: 'Salt Meadow' }).waitFor()
    await page.goto(`${address}/library`)
    await page.getByRole('link', { name: '<b>Our films</b>' }).click()
    await at('<b>Our films</b>')
    await page.getByRole('link', { name: 'Salt Meadow' }).click()
    await plays(page)
  })

  await test.step('the film from the chat plays, and the page has ended', async () => {
    await page.goto(address)
    await at('Recently added')
    await page.getByRole('link', { name: 'Harbour at night' }).click()
    await plays(page)
    expect(statSync(join(dir, 'data/settings.env')).mode & 0o777).toBe(0o600)
    await page.goto(link)
    await at('TelePlay is set up')
  })

  await test.step('a second channel is attached, lost and detached', async () => {
    const second = 1700000002
    const setMember = (role: object) =>
      inTelegram('PUT', `/channels/${second}/members/${bots[0].id}`, role)
    await inTelegram('POST', '/channels', { title: 'Cinema' })
    await postFilm(second, 'Iron.Orchard.2021.mp4')
    await inTelegram('POST', `/channels/${second}/skip`, { last_id: 1_000_000 }) // the scan lasts
    await setMember({ role: 'admin', rights: [] })
    await page.goto(`${address}/settings/channels`)
    await expect(page.getByRole('button', { name: 'Attach Cinema' })).toBeVisible()
    await check(page, 'channels')
    await press('Attach Cinema')
    await page.getByRole('link', { name: 'Open folder of Cinema' }).click()
    await expect(page.getByRole('link', { name: 'Iron Orchard' })).toBeVisible()
    await expect(page.getByRole('progressbar', { name: 'Scan of Cinema' })).toBeVisible()
    await check(page, 'the folder of a channel')

    await setMember({ role: 'none' })
    await expect(page.getByText('No access')).toBeVisible()
    await page.getByRole('link', { name: 'Iron Orchard' }).click()
    await at('TelePlay cannot read the channel of this file')
    await page.goto(`${address}/settings/channels`)
    await press('Detach Cinema')
    await page.screenshot({ path: test.info().outputPath('detach.png') })
    await press(/^Detach$/)
    await expect(page.getByText('Detached “Cinema”.')).toBeVisible()
    await expect(page.getByText('No access')).toBeHidden()
  })

  await test.step('the recovery key, and a backup', async () => {
    await page.goto(`${address}/settings#backup`)
    const key = page.getByText(/^(\w{5}-){7}\w{5}$/)
    await expect(page.getByText('The next backup follows')).toBeVisible()
    await expect(key).toBeHidden()
    await press('Show key')
    await press('Back up now')
    await expect(page.getByText('Last backup: today')).toBeVisible()
    await expect(key).toBeVisible()
    await page.screenshot({ path: test.info().outputPath('8-backup.png'), fullPage: true })
  })

  await test.step('the bot is deleted, and a new one asks for Start', async () => {
    await setRole(0, { revoked: true })
    await kill(running.pop())
    run(['serve'], { ...machine, TELEGRAM_BOT_TOKEN: bots[2].token })
    const request = page.getByText('Press Start in @teleplay_helper2_bot')
    await answers(`${address}/ready`)
    await page.goto(address)
    await expect(request).toBeVisible()
    await expect(page.getByRole('link', { name: 'Harbour at night' }).first()).toBeVisible()
    await page.screenshot({ path: test.info().outputPath('9-new-bot.png') })
    await write(0, { text: '/start' }, 2)
    await expect(request).toBeHidden()
  })
  expect(faults).toEqual([])
})
