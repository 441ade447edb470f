import { expect, type Page, test } from '@playwright/test'
import { Demo, type Message } from './demo'
import { printTime } from './limits'
import { watch } from './screen'

let demo: Demo
let faults: string[]

test.beforeAll(async () => {
  demo = await Demo.start(1, undefined, { FFMPEG_PATH: 'off' })
})

test.afterAll(() => demo.stop())

test.beforeEach(({ page }) => {
  faults = watch(page, demo.ready.url)
})

test.afterEach(() => expect(faults).toEqual([]))

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true })
const field = (page: Page) => page.getByLabel('Code from the bot')

/** Does the last tap of a login, and measures how long it takes until the user is logged in. */
async function logsIn(page: Page, what: string, tap: () => Promise<unknown>) {
  const seen = page.waitForFunction(
    () => document.querySelector('button[aria-label^=Account]') !== null && Date.now(),
  )
  const tapped = Date.now()
  await tap()
  printTime(`login by ${what}`, Number(await (await seen).jsonValue()) - tapped)
  await page.reload()
  await expect(button(page, /account/i)).toBeVisible()
}

async function codeFromBot(): Promise<[code: string, reply: Message]> {
  const reply = await demo.say('/login')
  return [/\d{6}/.exec(reply.text)?.[0] ?? '', reply]
}

async function openTypedCode(page: Page) {
  await page.goto(demo.ready.url)
  await expect(button(page, 'Type a code from the bot')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(field(page)).toBeFocused()
}

test('W19: the bot’s link logs in with one press of OK @bench', async ({ page }) => {
  await page.goto((await demo.say('/web')).buttons?.[0]?.[0]?.url ?? '')
  await expect(button(page, /^Log in as/)).toBeFocused()
  await logsIn(page, 'link', () => page.keyboard.press('Enter'))
})

test('W19: the code on the screen, with its QR code and a large number @bench', async ({
  page,
}) => {
  await page.goto(demo.ready.url)
  await expect(page.getByRole('img', { name: /^QR code/ })).toBeInViewport({ ratio: 1 })
  const match = page.getByTestId('match')
  const size = await match.evaluate((element) => parseFloat(getComputedStyle(element).fontSize))
  expect(size).toBeGreaterThanOrEqual(48)
  await page.keyboard.press('ArrowUp')
  const link = page.getByRole('link', { name: 'Open Telegram' })
  await expect(link).toBeFocused()
  const start = new URL((await link.getAttribute('href')) ?? '').searchParams.get('start')
  const question = await demo.say(`/start ${start}`)
  const number = await match.innerText()
  await logsIn(page, 'the code on the screen', () => demo.press(question, number))
})

test('W19: a code from the bot, typed with arrow keys and OK alone @bench', async ({ page }) => {
  const [code, reply] = await codeFromBot()
  await openTypedCode(page)
  await page.keyboard.press('ArrowDown')
  await expect(button(page, '2')).toBeFocused()
  let at = 1
  const move = async (by: number, forwards: string, backwards: string) => {
    for (let n = Math.abs(by); n > 0; n--) await page.keyboard.press(by > 0 ? forwards : backwards)
  }
  for (const digit of code) {
    const to = '123456789 0'.indexOf(digit)
    await move(Math.floor(to / 3) - Math.floor(at / 3), 'ArrowDown', 'ArrowUp')
    await move((to % 3) - (at % 3), 'ArrowRight', 'ArrowLeft')
    await page.keyboard.press('Enter')
    at = to
  }
  await expect(field(page)).toHaveValue(code)
  await expect(page.getByRole('status')).toHaveText('Now tap “Yes, log in” in Telegram.')
  const question = await demo.after(reply)
  await logsIn(page, 'a typed code', () => demo.press(question, 'Yes, log in'))
})

test('login by typing the bot’s code: too short, wrong, refused, then pasted @long', async ({
  page,
}) => {
  await openTypedCode(page)
  await page.keyboard.press('Escape')
  await expect(page.getByTestId('match')).toBeVisible()
  await button(page, 'Type a code from the bot').click()

  const [refused, first] = await codeFromBot()
  await page.keyboard.type('12\n')
  await expect(page.getByRole('alert')).toHaveText('The code has six digits.')
  await field(page).fill(refused === '000000' ? '000001' : '000000')
  await expect(page.getByRole('alert')).toContainText('does not accept this code')

  await field(page).clear()
  await page.keyboard.type(`${refused.slice(0, 3)}-${refused.slice(3)}`)
  await demo.press(await demo.after(first), 'Not me')
  await expect(page.getByRole('alert')).toContainText('The login was refused')

  const [code, second] = await codeFromBot()
  await field(page).fill(` ${code.slice(0, 3)} ${code.slice(3)} `)
  await demo.press(await demo.after(second), 'Yes, log in')
  await expect(button(page, /account/i)).toBeVisible()
})
