import { join } from 'node:path'
import { expect, type Locator } from '@playwright/test'
import { forgiveFailedRequests, go, household, press, test } from './app'
import { axeFaults, SCREENSHOTS } from './axe'
import { Media } from './media'
import { HAS_OLD_BROWSER, OldBrowser } from './old-browser'
import { plays, video } from './screen'
import { exploreArrows, focusFault, TELEVISION, WELL } from './television'
import { fillForTour, type TourLibrary } from './tour/library'
import { Words } from './tour/words'

const media = new Media()
let at: TourLibrary
const home = household(async (home) => {
  at = await fillForTour(home, media)
  await (await home.member()).call('PUT /api/language', { language: 'ar' })
})
test.afterAll(() => media.remove())
test.use({ locale: 'ar', viewport: { width: 1280, height: 720 } })

type Key = Parameters<OldBrowser['press']>[number]

interface Remote {
  press: (...keys: Key[]) => Promise<void>
  evaluate: <T>(run: () => T | Promise<T>) => Promise<T>
}

const OFTEN = { intervals: [20] }

/** Goes from Home to each tab, into its first card, and to each page of the settings, only by arrows, OK and Back. */
async function reachEveryScreen(tv: Remote, inspect: (path: string) => Promise<void>) {
  const focusedLink = () =>
    tv.evaluate(() => String((document.activeElement as Element).getAttribute('href')))
  const isInTabs = () =>
    tv.evaluate(() => document.querySelector('[data-region=bar] :focus') !== null)
  const isAt = (path: string) =>
    expect
      .poll(
        () =>
          tv.evaluate(async () => {
            await new Promise((resolve) =>
              requestAnimationFrame(() => requestAnimationFrame(resolve)),
            )
            const isReady =
              document.querySelector('main:not([aria-busy=true]) h1') &&
              document.activeElement !== document.body
            return isReady ? location.pathname : ''
          }),
        OFTEN,
      )
      .toBe(path)

  async function pressUntil(key: Key, isThere: () => Promise<boolean>) {
    for (let presses = 0; !(await isThere()); presses++) {
      expect(presses, `${key} stops at ${await focusedLink()}`).toBeLessThan(20)
      await tv.press(key)
    }
  }
  async function look(path: string) {
    await isAt(path)
    if (!path.startsWith('/watch')) {
      await expect.poll(() => tv.evaluate(focusFault), { ...OFTEN, message: path }).toBe('')
      await expect.poll(() => tv.evaluate(exploreArrows), { ...OFTEN, message: path }).toEqual(WELL)
    }
    await inspect(path)
  }
  async function open(key: Key, start: string) {
    await pressUntil(key, async () => (await focusedLink()).startsWith(start))
    const [path = ''] = (await focusedLink()).split('?')
    await tv.press('Enter')
    await look(path)
  }

  await look('/')
  const tabs = {
    '/films': '/films/',
    '/series': '/series/',
    '/music': '/music/',
    '/photos': '/watch/',
    '/favourites': at.list,
    '/library': '/folder/',
    '/search': '',
    '/settings': '',
  }
  for (const [tab, card] of Object.entries(tabs)) {
    await pressUntil('ArrowUp', isInTabs)
    await open('ArrowLeft', tab)
    if (card === '') continue
    if (card === at.list) {
      await tv.press('ArrowDown')
      await pressUntil('ArrowUp', async () => (await focusedLink()).startsWith(tab))
    }
    await open(card === at.list ? 'ArrowLeft' : 'ArrowDown', card)
    await tv.press('Backspace')
    await isAt(tab)
  }
  if (await isInTabs()) await tv.press('ArrowDown')
  for (const page of ['profiles', 'account', 'channels', 'links', 'at-home'])
    await open('ArrowLeft', `/settings/${page}`)
}

test.describe('on a television', () => {
  test.use({ userAgent: TELEVISION })

  test('a remote control reaches every screen in Arabic, and axe finds nothing', async ({
    page,
  }) => {
    await (await home().member()).open(page, '/')
    const tv: Remote = {
      press: (...keys) => press(page, ...keys),
      evaluate: (run) => page.evaluate(run),
    }
    await reachEveryScreen(tv, async (path) => expect.soft(await axeFaults(page), path).toEqual([]))
  })
})

test('a remote control reaches every screen in Arabic in Chromium 77', async () => {
  test.skip(!HAS_OLD_BROWSER, 'Chromium 77 needs Linux on x86-64')
  const tv = await OldBrowser.start()
  try {
    await tv.goto(home().demo.ready.url)
    await tv.chooseTvLayout()
    await tv.goto(await (await home().member()).loginLink())
    await expect.poll(() => tv.focused()).toContain('Log in as')
    await tv.press('Enter')
    // The page loads again in the viewer's language.
    await expect(async () => expect(await tv.evaluate(() => document.dir)).toBe('rtl')).toPass(
      OFTEN,
    )
    await reachEveryScreen(tv, async (path) => {
      if (SCREENSHOTS)
        await tv.screenshot(join(SCREENSHOTS, `arabic-77${path.replaceAll('/', '-')}.png`))
    })
    expect(tv.faults).toEqual([])
  } finally {
    await tv.stop()
  }
})

const boxOf = (element: Locator) =>
  element.evaluate((one) => one.getBoundingClientRect().toJSON() as DOMRect)

test('menus and photos are mirrored, but not titles, progress and the timeline', async ({
  page,
  faults,
}) => {
  const words = Words.of('ar')
  const named = (role: 'menuitem' | 'button' | 'slider', english: string) =>
    page.getByRole(role, { name: words.pattern(english) })
  await (await home().member()).open(page, '/films')
  const title = page.locator('[data-card]', { hasText: 'Salt Road' })
  await expect(title).toHaveCSS('direction', 'ltr')
  expect((await boxOf(title.locator('span'))).right).toBeCloseTo(
    (await boxOf(title.locator('..'))).right,
    0,
  )
  await expect(page.getByRole('progressbar')).toHaveCSS('direction', 'ltr')

  await title.click({ button: 'right' })
  const clicked = await boxOf(title)
  expect((await boxOf(page.getByRole('menu'))).right).toBeLessThan(clicked.left + clicked.width / 2)
  await press(page, 'End', 'ArrowLeft')
  await expect(named('menuitem', 'Back')).toBeVisible()
  await press(page, 'ArrowRight')
  await expect(named('menuitem', 'More')).toBeFocused()
  await press(page, 'Escape')

  await go(page, '/photos')
  await page.locator('[data-shape=photo] [data-card]').first().click()
  const [previous, next] = [named('button', 'Previous photo'), named('button', 'Next photo')]
  await expect(next).toBeEnabled()
  expect((await boxOf(next)).left).toBeLessThan((await boxOf(previous)).left)
  await press(page, 'ArrowLeft')
  await expect(previous).toBeEnabled()
  await page.mouse.move(700, 300)
  await page.mouse.down()
  await page.mouse.move(500, 300)
  await page.mouse.up()
  await expect(previous).toBeDisabled()

  await go(page, `${at.episode}?t=60`)
  await plays(page, 60)
  await press(page, 'k')
  await expect(named('slider', 'Seek')).toHaveCSS('direction', 'ltr')
  const time = async () => (await video(page))?.time ?? NaN
  const before = await time()
  await press(page, 'ArrowRight')
  await expect.poll(time).toBeGreaterThan(before + 4)
  expect(await axeFaults(page)).toEqual([])
  forgiveFailedRequests(faults)
})
