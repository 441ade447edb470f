import { basename, extname } from 'node:path'
import { type Browser, expect, type Locator, test } from '@playwright/test'
import { button, card } from './app'
import { encode, Films } from './demo'
import { note, sentFile } from './household'
import { BENCH, limitFigure, percentile, printTime } from './limits'
import { LoneNode } from './lone-node'
import { Media, NOISE } from './media'
import { type Line, plainServer } from './plain-server'
import { pressToPicture } from './timing'

test.skip(!BENCH, 'only for "make bench"')

/** The fake's profile `bench`. */
const LINE: Line = { rtt: 50, rate: 5_000_000, slow_start: true }
const SAMPLES = 3
/** After so many ms without traffic, a connection is in slow start again. */
const IDLE = 1000

interface Call {
  method: string
  date: string
  args?: { offset?: number }
}

const [films, media] = [new Films(), new Media()]
let node: LoneNode
test.beforeAll(async () => {
  // Without a disk cache, a restart leaves nothing of a film.
  const settings = { PATH: process.env.PATH ?? '', CACHE_DISK_SIZE: '0' }
  node = new LoneNode(media.dir, settings)
  await node.start()
})
test.afterAll(async () => {
  await node.stop()
  films.remove()
  media.remove()
})

let lastCall = 0

/** Returns the calls that the fake has answered since the last time. It waits up to some ms for the first. */
async function newCalls(wait = 0): Promise<Call[]> {
  const all: Call[] = []
  for (; ; wait = 0) {
    const path = `/calls?after=${lastCall}&wait=${wait}ms`
    const log = await node.inTelegram<{ calls: Call[]; last_seq: number }>('GET', path)
    lastCall = log.last_seq
    if (log.calls.length === 0) return all
    all.push(...log.calls)
  }
}

async function waitUntilIdle() {
  for (let calls = await newCalls(); calls.length > 0;) {
    const left = Date.parse(calls.at(-1)?.date ?? '') + IDLE - Date.now()
    calls = await newCalls(Math.max(0, Math.ceil(left)))
  }
}

/** Sends ten minutes of the film of speed.spec.ts to the bot. The bare page plays `bare`. */
async function sendFilms() {
  const [source = '', dolby] = [films.daybreak()[1], `${media.dir}/sound.eac3`]
  encode(dolby, `-v error -f lavfi -i ${NOISE} -t 120 -b:a 96k`.split(' '))
  const looped = (file: string) => ['-stream_loop', '4', '-i', file]
  const mp4 = media.remux('Camera.mp4', looped(source))
  const mkv = media.remux('Matroska.mkv', looped(source))
  const tracks = ['-map', '0:v', '-map', '1']
  const converted = media.remux('Dolby.mkv', [...looped(source), ...looped(dolby), ...tracks])
  const files = [note('Other.txt'), ...[mp4, mkv, converted].map((path) => sentFile(path))]
  const [other = 0, ...ids] = await node.owner.send(files.map((one) => ({ ...one, dc: 2 })))
  for (const id of ids)
    await expect.poll(async () => (await node.owner.file(id)).thumbnail_url).toBeTruthy()
  return [
    { name: 'MP4 with its index last', id: ids[0], path: mp4, bare: mp4, from: 0 },
    { name: 'MKV', id: ids[1], path: mkv, bare: mkv, from: 0 },
    { name: 'resumed MKV', id: ids[1], path: mkv, bare: mkv, from: 301 },
    { name: 'converted sound', id: ids[2], path: converted, bare: mkv, from: 0 },
  ].map((film) => ({ ...film, other }))
}
type Film = Awaited<ReturnType<typeof sendFilms>>[number]

/** Returns the ms from the press to the picture, and closes the page. */
async function play(target: Locator, film: Film): Promise<number> {
  const page = target.page()
  const ms = await pressToPicture(page, () => target.click(), film.from - 10)
  const time = await page.locator('video').evaluate((one: HTMLVideoElement) => one.currentTime)
  expect(Math.abs(time - film.from), 'seconds from the expected start').toBeLessThan(10)
  await page.goBack() // that ends a conversion
  await page.context().close()
  return ms
}

async function playBare(browser: Browser, film: Film, line?: Line): Promise<number> {
  const server = await plainServer(film.bare, film.from, line)
  const page = await browser.newPage()
  await page.goto(server.url)
  return play(button(page, 'Play'), film).finally(server.stop)
}

/** Shows the film's card in a new browser. */
async function showCard(browser: Browser, film: Film): Promise<Locator> {
  await node.owner.call('POST /api/files/batch-mark', { ids: [film.id], watched: false })
  if (film.from > 0) await node.owner.watch(film.id, film.from)
  const page = await browser.newPage()
  // A new list, or a pointer that rests on the card, would let the node prepare the film.
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Network.enable')
  await devtools.send('Network.setBlockedURLs', { urls: ['*/api/events*', '*/api/*/prepare'] })
  await node.owner.open(page, '/library')
  const target = card(page, basename(film.path, extname(film.path)))
  await expect(target).toBeVisible()
  return target
}

async function measure(browser: Browser, film: Film) {
  const target = await showCard(browser, film)
  await node.restart({})
  // As after an eviction, the node knows the channel and is connected to the film's data centre.
  await expect(await node.owner.api.get(`/api/stream/${film.other}`)).toBeOK()
  const bareCached = await playBare(browser, film)
  const bareUncached = await playBare(browser, film, LINE)
  await waitUntilIdle()
  const uncached = await play(target, film)
  const calls = await newCalls()
  expect(calls[0]?.method, 'the location was unknown').toBe('channels.getMessages')
  expect(
    calls.map(({ args }) => args?.offset),
    'the head was not cached',
  ).toContain(0)
  const again = await showCard(browser, film)
  await waitUntilIdle() // the rest of the first start would slow this one, and shrink the difference
  const cached = await play(again, film)
  return { uncached, cached, bareUncached, bareCached }
}

test('press to picture of an uncached film, beside a bare page at a plain server @bench @long', async ({
  browser,
}) => {
  const all = await sendFilms()
  await node.inTelegram('PATCH', '/network', { default: { ...LINE, rtt: `${LINE.rtt}ms` } })
  for (const film of all) {
    const samples: Awaited<ReturnType<typeof measure>>[] = []
    for (let n = 0; n < SAMPLES; n++) samples.push(await measure(browser, film))
    const median = (kind: keyof (typeof samples)[number]) => {
      const times = samples.map((one) => one[kind])
      printTime(`${film.name}, ${kind}`, percentile(times, 50))
      return percentile(times, 50)
    }
    const app = median('uncached') - median('cached')
    const bare = median('bareUncached') - median('bareCached')
    limitFigure(`${film.name}: round trips above the bare page`, (app - bare) / LINE.rtt, 2)
  }
})
