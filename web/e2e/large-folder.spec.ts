import { expect, type Page } from '@playwright/test'
import { card, choose, household, press, test, tile, titles } from './app'
import { note, notes } from './household'
import { BENCH, printTime } from './limits'

// Each file goes through the bot, so only `make bench` has the time for 10,000.
const COUNT = BENCH ? 10_000 : 600

const home = household(
  async ({ owner }) => {
    await owner.send(notes(COUNT))
  },
  {
    limited: true,
  },
)
test.use({ viewport: { width: 1920, height: 1080 } })

const loadingCards = (page: Page) => page.locator('li[data-index][aria-hidden=true]')

/** Scrolls to the end within `ms`. Returns the most cards that were in the page, and the longest task. */
const scrollThrough = (page: Page, ms: number) =>
  page.evaluate(async (ms) => {
    const seen = { cards: 0, longestTask: 0 }
    // The browser reports only tasks of more than 50 ms.
    const tasks = new PerformanceObserver((list) => {
      for (const task of list.getEntries())
        seen.longestTask = Math.max(seen.longestTask, task.duration)
    })
    tasks.observe({ type: 'longtask' })
    const start = performance.now()
    for (let part = 0; part < 1;) {
      await new Promise(requestAnimationFrame)
      part = Math.min(1, (performance.now() - start) / ms)
      // A person reads for two thirds of the time, and then drags the scroll bar to the end.
      const reading = Math.min(part, 2 / 3) * ms * 3
      scrollTo(0, Math.max(reading, (part * 3 - 2) * document.body.scrollHeight))
      seen.cards = Math.max(seen.cards, document.querySelectorAll('li[data-index]').length)
    }
    await new Promise(requestAnimationFrame)
    tasks.disconnect()
    return seen
  }, ms)

for (const view of ['Grid', 'List'])
  test(`W3: a ${view} of thousands has at most 200 cards in the page while it is scrolled @bench @long`, async ({
    page,
  }) => {
    await home().owner.open(page, '/library?sort=name')
    await choose(page, 'View', view)
    const heights = []
    for (const density of ['Large', 'Medium', 'Small']) {
      await choose(page, 'View', density)
      await expect(page).toHaveURL(new RegExp(density, 'i'))
      heights.push((await page.getByRole('list', { name: 'Items' }).boundingBox())?.height ?? 0)
    }
    expect(heights).toEqual([...new Set(heights)].sort((a, b) => b - a))

    const { cards, longestTask } = await scrollThrough(page, BENCH ? 5_000 : 500)
    if (BENCH)
      process.stdout.write(`${view} of ${COUNT} items: at most ${cards} cards in the page\n`)
    expect(cards).toBeLessThanOrEqual(200)
    printTime(`${view} of ${COUNT} items: longest task above 50 ms while scrolling`, longestTask)
    await expect(titles(page).last()).toHaveText(new RegExp(`^Note ${COUNT}`))
    await expect(titles(page).last()).toBeInViewport()
  })

test('W3, 2,000 small files: the end is one key away, and a change reads only the pages in sight', async ({
  page,
}) => {
  const pages = new Set<string | null>()
  page.on('request', (request) => {
    const { pathname, searchParams } = new URL(request.url())
    if (pathname === '/api/files') pages.add(searchParams.get('page'))
  })
  await home().owner.open(page, '/library?sort=name')
  await expect(card(page, 'Note 1')).toBeFocused()
  await press(page, 'End')
  await expect(card(page, `Note ${COUNT}`)).toBeFocused()
  await press(page, 'ArrowLeft')
  const focused = card(page, `Note ${COUNT - 1}`)
  await home().owner.post({ media: note(`Note ${COUNT - 3}b.txt`) })
  await expect(card(page, `Note ${COUNT - 3}b`)).toBeInViewport()
  await expect(card(page, `Note ${COUNT}`)).toBeAttached()
  await expect(focused).toBeFocused()
  expect([...pages].sort()).toEqual(['1', `${COUNT / 100}`, `${COUNT / 100 + 1}`].sort())

  await press(page, 'Enter')
  await expect(page.getByText('No preview for this file')).toBeVisible()
  await page.goBack()
  await expect(focused).toBeFocused()
  await expect(focused).toBeInViewport()
})

test('W3: a new card does not make the browser compute the styles of the others', async ({
  page,
}) => {
  await home().owner.open(page, '/library?sort=name&view=grid&density=small')
  await expect(card(page, 'Note 80')).toBeAttached()
  await expect(loadingCards(page)).toHaveCount(0)
  await page.evaluate(() => document.fonts.ready.then(() => document.body.offsetHeight))
  const browser = page.context().browser()
  await browser?.startTracing(page, { categories: ['devtools.timeline'] })
  const added = await tile(page, 'Note 40').evaluate((card) => {
    const copy = card.cloneNode(true) as HTMLElement
    card.after(copy)
    return copy.offsetHeight > 0 ? 1 + copy.querySelectorAll('*').length : 0
  })
  const trace = JSON.parse(String(await browser?.stopTracing())) as {
    traceEvents: { name: string; args: { elementCount?: number } }[]
  }
  const styled = trace.traceEvents
    .filter((event) => event.name === 'UpdateLayoutTree')
    .map((event) => event.args.elementCount ?? 0)
  expect(Math.max(...styled)).toBeGreaterThanOrEqual(added)
  expect(Math.max(...styled)).toBeLessThan(2 * added)
})

test('W3: Back shows all cards of a scrolled list at once @long', async ({ page }) => {
  await home().owner.open(page, '/library?sort=name&view=list')
  await expect(card(page, 'Note 1.txt')).toBeFocused()
  await page
    .getByRole('list', { name: 'Items' })
    .evaluate((list, part) => scrollTo(0, part * list.clientHeight), 130 / COUNT)
  await card(page, 'Note 135.txt').click()
  await expect(page.getByText('No preview for this file')).toBeVisible()
  const counts = await page.evaluateHandle(() => {
    const counts: number[] = []
    new MutationObserver(() => {
      const rows = [...document.querySelectorAll<HTMLElement>('li[aria-posinset]')]
      counts.push(rows.filter((row) => Number(row.dataset.index) >= 100).length)
    }).observe(document.body, { subtree: true, childList: true })
    return counts
  })
  await page.goBack()
  await expect(card(page, 'Note 135.txt')).toBeInViewport()
  await expect(loadingCards(page)).toHaveCount(0)
  // The card with the focus may come before the others.
  expect(new Set((await counts.jsonValue()).filter((count) => count > 1)).size).toBe(1)
})

test('the menu button of a card has its three dots with forced colours, too @long', async ({
  page,
}) => {
  await page.emulateMedia({ forcedColors: 'active' })
  await home().owner.open(page, '/library?sort=name&view=grid')
  const shadows = await tile(page, 'Note 1')
    .getByRole('button', { name: /^Actions/ })
    .evaluate((button) => getComputedStyle(button, '::before').boxShadow)
  expect(shadows).not.toBe('none')
  await page.screenshot({ path: test.info().outputPath('forced-colours.png') })
})

test('W3: a tall screen loads all its cards, also if they are on three pages @long', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 2160 })
  await home().owner.open(page, '/library?sort=name&view=grid&density=small')
  await card(page, 'Note 110').evaluate((title) => title.scrollIntoView())
  for (const name of ['Note 201', 'Note 100', 'Note 150'])
    await expect(card(page, name)).toBeAttached()
})
