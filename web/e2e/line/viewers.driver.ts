import { once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { type Browser, type Page, test } from '@playwright/test'
import { installWatcher } from './watcher'

/** The body of a request from cmd/tpbench/line_viewer.go. */
interface Order {
  /** The page to open, and the leader's address and the key of a login link, if the page needs a login. */
  url: string
  leader?: string
  key?: string
  /** Given: the viewer presses Play after so many seconds on the page. */
  rest?: number
  /** The second to seek to. For skips, the second within a group of pictures at which they begin. */
  to: number
  group: number
}

/** A request is answered within so many ms, even if the picture still stands. */
const PATIENCE = 20_000
const SKIPS = 10
/** The ms between two quick skips. */
const SKIP_PAUSE = 200

/** One device with one page. */
async function newViewer(browser: Browser) {
  const page = await (await browser.newContext()).newPage()
  const errors: string[] = []
  await page.addInitScript(installWatcher)
  page.on('response', (answer) => {
    if (answer.request().resourceType() === 'media' && answer.status() >= 400)
      errors.push(`status ${answer.status()}`)
  })
  await page.exposeFunction('onMediaError', (message: string) => errors.push(message))
  await page.addInitScript(
    `addEventListener('error', ({ target }) => target.error && onMediaError(target.error.message), true)`,
  )
  return { page, errors }
}

const actions: Partial<Record<string, (page: Page, order: Order) => Promise<unknown>>> = {
  async open(page, { url, leader, key, rest }) {
    if (leader !== undefined) {
      // A cookie belongs to a host, whatever its port is.
      const origin = `http://${leader.replace(/.*:/, `${new URL(url).hostname}:`)}`
      await page.request.post(`${origin}/api/auth/web-link`, {
        data: { key },
        headers: { Origin: origin },
        failOnStatusCode: true,
      })
    }
    await page.goto(url, { waitUntil: 'commit' })
    if (rest === undefined) return
    await page
      .locator('a[href^="/watch/"]')
      .first()
      .evaluate(async (play: HTMLElement, rest) => {
        await new Promise((resolve) => setTimeout(resolve, 1000 * rest))
        watcher.begin()
        play.click()
      }, rest)
  },
  // This seek is exact. One on the timeline may land on a keyframe.
  seek: (page, { to }) =>
    page.locator('video').evaluate((film: HTMLVideoElement, to) => {
      watcher.begin()
      film.currentTime = to
    }, to),
  timeline: (page, { to }) =>
    page.locator('[aria-label=Seek]').evaluate((bar: HTMLInputElement, to) => {
      watcher.begin()
      Object.assign(bar, { value: String(to) }).dispatchEvent(new Event('change'))
    }, to),
  // The page presses the key itself, so that a busy driver does not change the pauses.
  skip: (page, { to, group }) =>
    page.locator('video').evaluate(
      async (film: HTMLVideoElement, { to, group, SKIPS, SKIP_PAUSE, PATIENCE }) => {
        const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms))
        const end = performance.now() + PATIENCE
        while (Math.abs((film.currentTime % group) - to) > 0.1 && performance.now() < end)
          await pause(20)
        for (let n = 0; n < SKIPS; n++) {
          if (n > 0) await pause(SKIP_PAUSE)
          watcher.begin()
          document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'l', bubbles: true }))
          document.body.dispatchEvent(new KeyboardEvent('keyup', { key: 'l', bubbles: true }))
        }
      },
      { to, group, SKIPS, SKIP_PAUSE, PATIENCE },
    ),
  close: (page) => page.context().close(),
}

// POST /VIEWER/ACTION does one of the actions, POST /VIEWER/seen returns what the viewer has seen, and POST /quit ends the driver.
test('plays films for "tpbench line"', async ({ browser }) => {
  const viewers = new Map<string, Awaited<ReturnType<typeof newViewer>>>()
  async function obey(path: string, order: Order) {
    const [, name = '', action = ''] = path.split('/')
    if (name === 'quit') server.close()
    if (action === '') return {}
    const viewer = viewers.get(name) ?? (await newViewer(browser))
    viewers.set(name, viewer)
    const { page, errors } = viewer
    if (action !== 'seen') return actions[action]?.(page, order)
    await page.waitForFunction(() => 'watcher' in globalThis)
    return { ...(await page.evaluate((ms) => watcher.seen(ms), PATIENCE)), errors }
  }
  const server = createServer((request, response) => {
    response.setHeader('Connection', 'close')
    json(request)
      .then((order) => obey(request.url ?? '', order as Order))
      .then(
        (answer) => response.end(JSON.stringify(answer ?? {})),
        (error: unknown) => response.writeHead(500).end(String(error)),
      )
  })
  await once(server.listen(Number(process.env.DRIVER_PORT), '127.0.0.1'), 'close')
})
