import { expect, type Page } from '@playwright/test'
import { translationsOf } from '../scripts/languages'
import { button, forgiveFailedRequests, heading, press, test } from './app'
import { check } from './axe'
import { Films, type Message } from './demo'
import { sentFile } from './household'
import { LoneNode } from './lone-node'
import { Media } from './media'
import { plays } from './screen'

const films = new Films()
const media = new Media()
const node = new LoneNode(media.dir, { FFMPEG_PATH: 'off', FILL: 'off' })
test.use({ locale: 'ru-RU' })
test.beforeAll(() => node.start())
test.afterAll(async () => {
  await node.stop()
  media.remove()
  films.remove()
})

const russian = translationsOf('ru')
const ru = (english: string) => String(russian[english])

/** Addresses, commands, file extensions, the owner, and names that Russian writes in Latin letters. */
const NO_ENGLISH = /https?:\S+|[/@.]\w+|User 1|TelePlay|Telegram|Chrome|Linux|Android|ID|IP|QR|VLC/g

const englishIn = (text: string) => text.replace(NO_ENGLISH, '').match(/.*[a-z]{2}.*/gi) ?? []

/** Checks all that the page shows, or tells a screen reader. */
async function expectRussian(page: Page) {
  const text = await page.evaluate(() => {
    const attributes = ['aria-label', 'aria-valuetext', 'title', 'placeholder', 'alt']
    const spoken = attributes.flatMap((name) =>
      [...document.querySelectorAll(`[${name}]`)].map((one) => one.getAttribute(name)),
    )
    return [document.title, document.body.innerText, ...spoken].join('\n')
  })
  expect.soft(englishIn(text), page.url()).toEqual([])
}

test('a Russian joins, logs in, watches, meets an outage, and her grandchild chooses a language', async ({
  page,
  faults,
}) => {
  const { owner, fake, url, inTelegram } = node
  const folder = await owner.addFolder('Кино')
  const files = [
    sentFile(films.webm(), 'Рассвет.webm'),
    sentFile(films.daybreak()[0] ?? '', 'Поезд.mp4'),
  ]
  const [short = 0, large = 0] = await owner.send(files, folder)
  const loaded: string[] = []
  page.on('request', (asked) => loaded.push(...(/(?<=\/language-)\w+/.exec(asked.url()) ?? [])))

  const person = { first_name: 'Бабушка', language: 'ru' }
  const { id } = await inTelegram<{ id: number }>('POST', '/users', person)
  const chat = `/users/${id}/chats/${fake.bots[0].id}`
  /** Waits until the chat has so many messages, checks them, and returns the last one. */
  async function readChat(length: number) {
    const read = async () => (await inTelegram<{ messages: Message[] }>('GET', chat)).messages
    await expect.poll(read, { intervals: [100] }).toHaveLength(length)
    const messages = await read()
    const texts = messages.flatMap((one) => [one, ...(one.buttons?.flat() ?? [])])
    expect.soft(texts.flatMap(({ text }) => englishIn(text))).toEqual([])
    return messages.at(-1)
  }

  await test.step('she joins', async () => {
    await inTelegram('POST', `${chat}/messages`, { text: '/start' })
    await readChat(2)
    const answer = { state: 'allowed', view_folder_ids: [folder] }
    const [request] = await owner.call<[{ id: number }]>('GET /api/admin/join-requests')
    await owner.call(`PUT /api/admin/join-requests/${request.id}`, answer)
    await readChat(3)
  })

  await test.step('she logs in', async () => {
    await page.goto(url)
    const text = await page.getByText(/^\/login \d{6}$/).innerText()
    const match = await page.getByTestId('match').innerText()
    await expect(page.locator('html')).toHaveAttribute('lang', 'ru')
    await expectRussian(page)
    await inTelegram('POST', `${chat}/messages`, { text })
    const question = await readChat(5)
    await inTelegram('POST', `${chat}/press`, {
      message_id: question?.id,
      text: match,
      wait: '60s',
    })
    await expect(page.getByRole('link', { name: 'Рассвет' }).first()).toBeVisible()
    await expectRussian(page)
    await readChat(5)
  })

  await test.step('the server’s name for her browser is translated', async () => {
    await page.locator('a[href="/settings"]').first().click()
    await page.locator('a[href="/settings/account"]').click()
    expect(englishIn(await page.getByText(/Chrome.+Linux/).innerText())).toEqual([])
  })

  await test.step('a film plays', async () => {
    await page.locator('nav a[href="/library"]').first().click()
    await page.locator(`main a[href^="/folder/${folder}"]`).click()
    await page.locator(`a[href="/watch/${short}"]`).click()
    await plays(page)
    await expectRussian(page)
  })

  await test.step('Telegram is away', async () => {
    for (const dc of [2, 4]) await inTelegram('PUT', `/dcs/${dc}`, { up: false, how: 'refuse' })
    await page.goto(`${url}/watch/${large}?t=80`)
    await expect(page.getByText(ru('TelePlay can’t reach Telegram'))).toBeVisible()
    await expectRussian(page)
    expect(new Set(loaded)).toEqual(new Set(['ru']))
  })

  await test.step('a child has a language of its own, and nobody is asked twice', async () => {
    const headers = { Origin: url }
    const child = { name: 'Миша', folder_ids: [folder] }
    const pin = '2468'
    await expect(await page.request.put(`${url}/api/auth/pin`, { headers, data: { pin } })).toBeOK()
    await expect(await page.request.post(`${url}/api/profiles`, { headers, data: child })).toBeOK()
    await page.goto(`${url}/settings`)
    await button(page, /^Миша/).click()
    await page.locator('a[href="/settings"]').first().click()
    await button(page, ru('TV')).click()
    await button(page, RegExp(`^${ru('App language')}:`)).click()
    await check(page, 'the choice of a language')
    await page.getByRole('menuitemradio', { name: 'English' }).focus()
    await press(page, 'Enter')
    await expect(button(page, 'App language: English')).toBeVisible()
    await expect(heading(page, 'Settings')).toBeVisible()

    await button(page, 'Account, Миша').click()
    await page.getByRole('menuitem', { name: 'Switch profile' }).click()
    await button(page, /^Бабушка/).click()
    await expect(button(page, 'OK')).toBeVisible()
    await press(page, ...Array.from(pin), 'Enter')
    await expect(page.getByRole('link', { name: ru('Settings'), exact: true })).toBeVisible()
  })
  forgiveFailedRequests(faults)
})
