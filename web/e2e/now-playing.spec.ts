import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { forgiveFailedRequests, test } from './app'
import { encode, Films } from './demo'
import { Household, sentFile } from './household'
import { Media, NOISE } from './media'
import { plays } from './screen'

const [films, media] = [new Films(), new Media()]
let home: Household

test.afterEach(async ({ page, faults }) => {
  await page.close()
  signalConverters('SIGKILL')
  await home.stop()
  forgiveFailedRequests(faults)
})

test.afterAll(() => {
  films.remove()
  media.remove()
})

/** Sends a signal to the processes that this test's nodes have started. */
function signalConverters(signal: NodeJS.Signals) {
  for (const { pid } of home.demo.ready.nodes)
    for (const task of readdirSync(`/proc/${pid}/task`))
      try {
        const children = readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8')
        for (const child of children.match(/\d+/g) ?? []) process.kill(Number(child), signal)
      } catch {
        // It has ended meanwhile.
      }
}

const list = () => home.owner.call<Schemas['NowPlaying']>('GET /api/admin/playing')
const player = async () => (await list()).playing[0]
const setSpeed = (page: Page, speed: number) =>
  page.locator('video').evaluate((film: HTMLVideoElement, to) => (film.playbackRate = to), speed)

/** Plays a film on a follower. It begins at a quarter of its speed, at which the default one needs 1.3 MB/s. */
async function play(
  page: Page,
  { downlink = 0, file = films.heavy(), converted = false, before = () => Promise.resolve() },
) {
  home = await Household.start({ nodes: 2, ffmpeg: converted })
  if (downlink) await home.demo.control('/network', { default: { downlink } }, 'PATCH')
  const [id = 0] = await home.owner.send([converted ? sentFile(file) : films.describe(file)])
  const { nodes } = await home.owner.call<Schemas['Status']>('GET /api/admin/status')
  const follower = nodes.find(({ leads }) => !leads)
  await page.context().addCookies((await home.owner.api.storageState()).cookies)
  await before()
  await page.goto(`${follower?.url}/watch/${id}`)
  await expect(page.locator('video')).toHaveAttribute('data-step', /./)
  await expect(page.locator('video')).not.toHaveJSProperty('readyState', 0)
  await setSpeed(page, 0.25)
  await page.locator('video').evaluate((film: HTMLVideoElement) => {
    film.play().catch(() => undefined)
  })
  await plays(page, 0.5)
  await expect.poll(player).toMatchObject({ node: follower?.name, converted })
}

async function isNamed(page: Page, cause: Schemas['Stall']['cause'], speed = 1) {
  await page.locator('video').evaluate((film: HTMLVideoElement) => {
    const note = () => (film.dataset.stalledAt ??= String(Date.now()))
    film.addEventListener('waiting', note)
    // A stream that breaks off stops the picture without a wait.
    film.addEventListener('error', note)
    if (film.error || film.readyState < film.HAVE_FUTURE_DATA) note()
  })
  await setSpeed(page, speed)
  await expect(page.locator('video')).toHaveAttribute('data-stalled-at', /./)
  const began = Number(await page.locator('video').getAttribute('data-stalled-at'))
  await expect.poll(async () => (await player())?.stall?.cause, { intervals: [200] }).toBe(cause)
  const seconds = (Date.now() - began) / 1_000
  process.stdout.write(`${cause}: named ${seconds} s after the picture stopped\n`)
  expect(seconds).toBeLessThan(15)
  await expect.poll(async () => (await player())?.stall?.seconds).toBeGreaterThan(4)
  expect((await list()).stalls[0]?.cause).toBe(cause)
}

test.describe('Now playing @long', () => {
  test('a slow line to Telegram', async ({ page }) => {
    await play(page, { downlink: 5_000_000 })
    await home.demo.control('/network', { default: { downlink: 1_500_000 } }, 'PATCH')
    await isNamed(page, 'telegram')
  })

  test('a flood wait', async ({ page }) => {
    await play(page, { downlink: 5_000_000 })
    const error = { code: 420, message: 'FLOOD_WAIT_300' }
    await home.demo.control('/faults', { method: 'upload.getFile', count: 0, do: { error } })
    await isNamed(page, 'flood_wait')
  })

  test('a converter that stands still', async ({ page }) => {
    const file = join(media.dir, 'DivX.avi')
    encode(file, [
      ...['-v', 'error', '-f', 'lavfi', '-i', 'testsrc2=s=160x90:r=5', '-f', 'lavfi', '-i', NOISE],
      ...'-t 900 -g 10 -b:a 32k -c:v mpeg4 -c:a mp2'.split(' '),
    ])
    await play(page, { file, converted: true })
    signalConverters('SIGSTOP')
    await isNamed(page, 'converter', 8)
  })

  test("the viewer's network", async ({ page }) => {
    const before = async () => {
      const browser = await page.context().newCDPSession(page)
      const line = {
        offline: false,
        latency: 0,
        downloadThroughput: 2_500_000,
        uploadThroughput: -1,
      }
      await browser.send('Network.enable')
      await browser.send('Network.emulateNetworkConditions', line)
    }
    await play(page, { before })
    await isNamed(page, 'network')
  })

  test('a full buffer and a pause are no stall', async ({ page }) => {
    await play(page, { file: films.indexLast() })
    await expect.poll(player).toMatchObject({ state: 'playing', delivered_rate: 0 })
    await page.locator('video').evaluate((film: HTMLVideoElement) => film.pause())
    await expect.poll(player).toMatchObject({ state: 'paused' })
    await page.waitForResponse(/state=paused/)
    await page.goto('about:blank')
    await expect.poll(list).toEqual({ playing: [], stalls: [] })
  })
})
