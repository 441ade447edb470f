import { basename, join } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import { forgiveFailedRequests, go, household, press, test } from './app'
import { axeFaults, SCREENSHOTS } from './axe'
import { Films } from './demo'
import { film, sentFile } from './household'
import { Media } from './media'
import { HAS_OLD_BROWSER, OldBrowser } from './old-browser'
import { plays, seeksExactly, video } from './screen'
import { exploreArrows, focusFault, TELEVISION, WELL } from './television'
import { fillForTour, type TourLibrary } from './tour/library'
import { Words } from './tour/words'

const [films, media] = [new Films(), new Media()]
let at: TourLibrary
const home = household(async (home) => {
  at = await fillForTour(home, media)
  const viewer = await home.member()
  await viewer.send(
    Array.from({ length: 7 }, (_, i) =>
      film(`Kilo and the long way across the mountains (${2001 + i}).mkv`),
    ),
  )
  await viewer.call('PUT /api/language', { language: 'ar' })
})
test.afterAll(() => {
  films.remove()
  media.remove()
})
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
    tv.evaluate(() => String((document.activeElement as HTMLElement).getAttribute('href')))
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
  /** Waits for the next screen's title, because the address changes earlier. */
  async function leaveBy(key: Key) {
    const title = () => tv.evaluate(() => document.title)
    const before = await title()
    await tv.press(key)
    await expect.poll(title, OFTEN).not.toBe(before)
  }
  async function look(path: string) {
    await isAt(path)
    if (await isInTabs()) await tv.press('ArrowDown')
    // The focus is near the window's edge in a photo, and in the desktop layout's navigation.
    if (!/^\/(watch|trash)/.test(path)) {
      await expect.poll(() => tv.evaluate(focusFault), { ...OFTEN, message: path }).toBe('')
      await expect.poll(() => tv.evaluate(exploreArrows), { ...OFTEN, message: path }).toEqual(WELL)
    }
    await inspect(path)
  }
  async function open(key: Key, start: string) {
    await pressUntil(key, async () => (await focusedLink()).startsWith(start))
    const [path = ''] = (await focusedLink()).split('?')
    await leaveBy('Enter')
    await look(path)
  }

  await isAt('/')
  await expect
    .poll(() => tv.evaluate(() => !!document.querySelector('[data-index="8"]')), OFTEN)
    .toBe(true)
  // The row of new films is wider than the screen.
  await tv.press('ArrowDown')
  await pressUntil('ArrowLeft', () =>
    tv.evaluate(() => document.querySelector('[data-index="8"] :focus') !== null),
  )
  await look('/')
  const tabs = {
    '/films': '/films/',
    '/series': '/series/',
    '/music': '/music/',
    '/photos': '/watch/',
    '/favourites': '',
    '/lists': '/lists/',
    '/library': '/folder/',
    '/search': '',
    '/settings': '',
  }
  for (const [tab, card] of Object.entries(tabs)) {
    await pressUntil('ArrowUp', isInTabs)
    await open('ArrowLeft', tab)
    if (card === '') continue
    await expect.poll(() => tv.evaluate(() => [...document.links].join()), OFTEN).toContain(card)
    await open('ArrowDown', card)
    await leaveBy('Backspace')
    await isAt(tab)
  }

  // Only the desktop layout has the other screens.
  await tv.press('ArrowLeft', 'Enter')
  await expect
    .poll(() => tv.evaluate(() => [...document.links].join()), OFTEN)
    .toContain('/settings/account')
  await isAt('/settings')
  await pressUntil('ArrowUp', async () => (await focusedLink()).startsWith('/settings'))
  await pressUntil('ArrowRight', async () => (await focusedLink()) === '/settings')
  for (const page of ['profiles', 'account']) await open('ArrowLeft', `/settings/${page}`)
  // More has the other pages, without the one that is open.
  for (const page of ['channels', 'links', 'at-home']) {
    await pressUntil('ArrowLeft', () =>
      tv.evaluate(() => !!document.querySelector('main nav [aria-haspopup]:focus')),
    )
    await tv.press('Enter')
    await expect
      .poll(() => tv.evaluate(() => !!document.querySelector('[role=menu] :focus')), OFTEN)
      .toBe(true)
    if (page === 'at-home') await tv.press('ArrowDown')
    await leaveBy('Enter')
    await look(`/settings/${page}`)
  }
  await pressUntil('ArrowRight', () =>
    tv.evaluate(() => !!document.querySelector('[data-region=rail] :focus')),
  )
  await open('ArrowUp', '/trash')
}

/** Starts the film or episode that a work's page offers, and seeks in both directions. */
async function playAndSeek(tv: Remote, { hasIntro = false } = {}) {
  const state = () =>
    tv.evaluate(() => {
      const media = document.querySelector('video')
      return media && { time: media.currentTime, plays: media.played.length > 0 && !media.paused }
    })
  const time = async () => (await state())?.time ?? NaN
  const focus = () =>
    tv.evaluate(() => [...document.querySelectorAll(':focus')].map((one) => one.outerHTML).join())
  await expect.poll(focus, OFTEN).toContain('lucide-play')
  await tv.press('Enter')
  await expect.poll(state, OFTEN).toMatchObject({ plays: true })
  if (hasIntro) {
    await expect.poll(focus, OFTEN).toContain('data-resting-focus')
    await tv.press('Enter')
  }
  // In a paused film, only a key changes the time.
  await expect.poll(focus, OFTEN).toContain('lucide-pause')
  await tv.press('Enter')
  await expect.poll(state, OFTEN).toMatchObject({ plays: false })
  const start = await time()
  await tv.press('ArrowRight', 'ArrowRight')
  // Each skip of 5 s may land on a keyframe a second earlier.
  await expect.poll(time, OFTEN).toBeGreaterThan(start + 7)
  const later = await time()
  await tv.press('ArrowLeft')
  await expect.poll(time, OFTEN).toBeLessThan(later - 3)
}

const remoteOf = (page: Page): Remote => ({
  press: (...keys) => press(page, ...keys),
  evaluate: (run) => page.evaluate(run),
})

test.describe('on a television', () => {
  test.use({ userAgent: TELEVISION })

  test('a remote control reaches every screen in Arabic, and axe finds nothing', async ({
    page,
  }) => {
    await (await home().member()).open(page, '/')
    await reachEveryScreen(remoteOf(page), async (path) =>
      expect.soft(await axeFaults(page), path).toEqual([]),
    )
  })
})

/** Runs in the page. Reports whether the Latin name on the first album's card is drawn from left to right. */
function artistRunsForwards(): boolean {
  const [text] = Array.from(document.querySelectorAll('[data-card] + p'), (one) => one.firstChild)
  if (!(text instanceof Text)) return false
  const leftOf = (word: string) => {
    const range = new Range()
    range.setStart(text, text.data.indexOf(word))
    range.setEnd(text, text.data.indexOf(word) + 1)
    return range.getBoundingClientRect().left
  }
  return leftOf('The') < leftOf('Oscillators')
}

test('a remote control reaches every screen in Arabic in Chromium 77 @long', async () => {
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
      if (path === '/music') expect(await tv.evaluate(artistRunsForwards)).toBe(true)
      if (SCREENSHOTS)
        await tv.screenshot(join(SCREENSHOTS, `arabic-77${path.replaceAll('/', '-')}.png`))
    })
    // This build of Chromium has no H.264.
    const viewer = await home().member()
    const [id = 0] = await viewer.send([sentFile(films.vp9(), 'Bars (2020).webm')])
    const work = async () => (await viewer.file(id)).work?.id ?? 0
    await expect.poll(work).toBeGreaterThan(0)
    await tv.goto(`${home().demo.ready.url}/films/${await work()}`)
    await playAndSeek(tv)
    expect(tv.faults).toEqual([])
  } finally {
    await tv.stop()
  }
})

test.describe('Right seeks forward in a film in Arabic @long', () => {
  test.use({ userAgent: TELEVISION })
  test.beforeEach(async () => (await home().member()).watch(Number(basename(at.episode)), 0))

  test('on a television', async ({ page }) => {
    await (await home().member()).open(page, at.series)
    await playAndSeek(remoteOf(page), { hasIntro: true })
    expect(await axeFaults(page)).toEqual([])
  })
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
  await seeksExactly(page)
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
