import {
  test as base,
  type Browser,
  type BrowserContext,
  expect,
  type Locator,
  type Page,
} from '@playwright/test'
import { Household } from './household'
import { isFault } from './screen'

export interface Fixtures {
  /** What the console and the network showed that must not be. A test that provokes it takes it out. */
  faults: string[]
}

/** A test that fails at any console error, violation of the CSP or request to another host. */
export const test = base.extend<Fixtures>({
  faults: [
    async ({ context }, use) => {
      const faults: string[] = []
      collectFaults(context, faults)
      await use(faults)
      expect(faults).toEqual([])
    },
    { auto: true },
  ],
})

export function collectFaults(context: BrowserContext, faults: string[]): void {
  // Chromium reports violations of the CSP as errors in the console.
  context.on('console', (message) => {
    const { url } = message.location()
    if (isFault(message)) faults.push(`${message.text()} ${url}`)
  })
  context.on('weberror', (error) => faults.push(error.error().message))
  context.on('request', (asked) => {
    const [url, page] = [new URL(asked.url()), asked.frame().url()]
    if (
      url.protocol.startsWith('http') &&
      page.startsWith('http') &&
      url.origin !== new URL(page).origin
    )
      faults.push(`asked ${url.href}`)
  })
}

/** Removes the console's reports of requests that the test has made fail. */
export function forgiveFailedRequests(faults: string[]): void {
  faults.splice(0, Infinity, ...faults.filter((one) => !one.startsWith('Failed to load resource')))
}

/** Starts one server for all tests of a file, and fills its library. */
export function household(
  fill?: (home: Household, browser: Browser) => Promise<void>,
  options = {},
) {
  let home: Household
  test.beforeAll(async ({ browser }) => {
    home = await Household.start(options)
    await fill?.(home, browser)
  })
  test.afterAll(() => home.stop())
  return () => home
}

export const heading = (page: Page, name: string) =>
  page.getByRole('heading', { name, exact: true })

export const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true })

/** The link of a card. */
export const card = (within: Page | Locator, title: string) =>
  within.locator('[data-card]').getByText(title, { exact: true }).locator('..')

/** The whole card. */
export const tile = (within: Page | Locator, title: string) =>
  card(within, title).locator('xpath=ancestor::li[1]')

/** The titles of the cards that are in the page. */
export const titles = (within: Page | Locator) => within.locator('[data-card]')

export const row = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

export const rail = (page: Page) => page.getByRole('navigation', { name: 'Main' })

export const toasts = (page: Page) => row(page, 'Messages')

/** Opens the menu of a card with the right mouse button and chooses a command. */
export async function command(page: Page, on: Locator, name: string): Promise<void> {
  await on.click({ button: 'right' })
  await chooseFromMenu(page, name)
}

/** Chooses an entry of the open menu, through a submenu such as More if needed. */
export async function chooseFromMenu(page: Page, name: string): Promise<void> {
  const entry = (name: string) => page.getByRole('menuitem', { name, exact: true })
  await expect(page.getByRole('menu')).toBeVisible()
  for (const submenu of await page.getByRole('menu').locator('[aria-haspopup]').all()) {
    if (await entry(name).isVisible()) break
    await submenu.click()
    if (await entry(name).isHidden()) await entry('Back').click()
  }
  await entry(name).click()
}

/** Opens a menu by its button and chooses an option. */
export async function choose(page: Page, menu: string | RegExp, name: string): Promise<void> {
  await button(page, menu).click()
  await page.getByRole('menuitemradio', { name, exact: true }).click()
}

export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

/** Waits until the page has been drawn again. */
export const nextFrame = (page: Page) =>
  page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )

/** Goes to an address as a link does, without loading the app again. */
export async function go(page: Page, path: string): Promise<void> {
  await page.evaluate((to) => history.pushState(null, '', to), path)
  await nextFrame(page)
}

/** Holds back the requests that match until the returned function lets them go on, or fail. */
export async function hold(page: Page, url: RegExp) {
  let release: (failing: boolean) => void = () => undefined
  const released = new Promise<boolean>((resolve) => (release = resolve))
  let held = true
  await page.route(url, async (route) => {
    if (held && (await released)) await route.abort()
    else await route.continue()
  })
  return (outcome?: 'fail') => {
    held = false
    release(outcome === 'fail')
  }
}

/** Drops a folder onto the page. */
export async function dropFolder(page: Page, path: string): Promise<void> {
  const mouse = await page.context().newCDPSession(page)
  const drag = (type: 'dragEnter' | 'dragOver' | 'drop') =>
    mouse.send('Input.dispatchDragEvent', {
      type,
      x: 500,
      y: 600,
      data: { items: [], files: [path], dragOperationsMask: 1 },
    })
  await expect(button(page, 'Add files')).toBeVisible()
  await drag('dragEnter')
  await drag('dragOver')
  await expect(page.getByText('Drop to upload to')).toBeVisible()
  await drag('drop')
}
