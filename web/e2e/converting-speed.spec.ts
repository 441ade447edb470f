import { execFile } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type Browser, expect, test } from '@playwright/test'
import { card } from './app'
import { encode } from './demo'
import { sentFile } from './household'
import { BENCH, limitFigure, percentile, printTime } from './limits'
import { LoneNode } from './lone-node'
import { Media } from './media'
import { downloadedBytes, pressToPicture, seek } from './timing'

test.skip(!BENCH, 'only for "make bench"')

const media = new Media()
let node: LoneNode
test.beforeAll(async () => {
  const settings = { PATH: process.env.PATH ?? '', CACHE_MEMORY: '2GiB', CACHE_DISK_SIZE: '0' }
  node = new LoneNode(media.dir, settings)
  await node.start()
})
test.afterAll(async () => {
  await node.stop()
  media.remove()
})

/** Makes a film with 1080p at 8 Mbit/s and a keyframe every 2 s, and sends it to the bot. */
async function sendFilm(title: string, sound: string, seconds: number) {
  const part = join(media.dir, 'part.mkv')
  const args = [
    '-v error -f lavfi -i testsrc2=s=1920x1080:r=25 -f lavfi -i anoisesrc=c=pink:r=48000:seed=1 -t 16',
    '-c:v libx264 -preset ultrafast -bf 2 -g 50 -b:v 7500k -maxrate 7500k -bufsize 4M -nal-hrd cbr',
    `-ac 6 -c:a ${sound} -b:a 448k`,
  ]
  encode(part, args.join(' ').split(' '))
  const path = media.remux(`${title}.mkv`, ['-stream_loop', '-1', '-i', part, '-t', `${seconds}`])
  const [id = 0] = await node.owner.send([sentFile(path)])
  return { title, path, id }
}
type Film = Awaited<ReturnType<typeof sendFilm>>

/** Starts a film in a new browser, and returns the ms until its first picture and the address of its playlist. */
async function start(browser: Browser, film: Film) {
  const page = await browser.newPage()
  let playlist = ''
  page.on('request', (asked) => {
    if (asked.url().includes('index.m3u8')) playlist = asked.url()
  })
  await node.owner.open(page, '/library')
  const target = card(page, film.title)
  await expect(target).toBeVisible()
  const ms = await pressToPicture(page, () => target.click())
  return { page, ms, playlist }
}

/** Returns the command lines of the node's ffmpeg processes. */
function conversions(): string[][] {
  const read = (path: string) => readFileSync(`/proc/${path}`, 'utf8')
  return readdirSync(`/proc/${node.pid}/task`)
    .flatMap((task) => read(`${node.pid}/task/${task}/children`).split(' ').filter(Boolean))
    .map((pid) => read(`${pid}/cmdline`).split('\0').slice(0, -1))
}

/** Returns the CPU seconds of the node and of its ended processes. */
function nodeCPU(): number {
  const fields = readFileSync(`/proc/${node.pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? []
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100
}

/** Runs a command line of the node on the local file, until a second of the film. Returns its ms and CPU seconds. */
async function bare(command: string[], film: Film, until: number) {
  const args = command.map((arg, i) => {
    if (command[i - 1] === '-protocol_whitelist') return 'file'
    return command[i - 1] === '-i' ? film.path : arg
  })
  args.splice(-1, 0, '-to', String(until))
  const script = 'TIMEFORMAT="%R %U %S"; time "$@" >/dev/null'
  const { stderr } = await promisify(execFile)('bash', ['-c', script, '-', ...args])
  const [real = NaN, user = NaN, system = NaN] = stderr.trim().split(/\s+/).slice(-3).map(Number)
  return { ms: 1000 * real, cpu: user + system }
}

/** Returns the address and the end of each segment of a playlist. */
async function segmentsOf(playlist: string) {
  const text = await (await node.owner.api.get(playlist)).text()
  let end = 0
  return [...text.matchAll(/#EXTINF:([\d.]+).*\n(.+)/g)].map(([, length, name = '']) => ({
    url: new URL(name, playlist).href,
    end: (end += Number(length)),
  }))
}

async function waitUntilIdle() {
  await expect.poll(conversions).toEqual([])
}

test('converted sound: start, seeks and CPU, beside direct play and a bare ffmpeg @bench @long', async ({
  browser,
}) => {
  const SECONDS = 480
  const direct = await sendFilm('Direct', 'aac', SECONDS)
  const converted = await sendFilm('Converted', 'eac3', SECONDS)
  for (const { id } of [direct, converted])
    await (await node.owner.api.get(`/api/stream/${id}`)).dispose()
  await waitUntilIdle()
  const downloaded = await downloadedBytes(node.fake.control_url)

  const newTimes = () => ({
    direct: [] as number[],
    converted: [] as number[],
    bare: [] as number[],
  })
  const times = { start: newTimes(), seek: newTimes() }
  const ids = [direct.id, converted.id]
  let [fromStart, playlist] = [[] as string[], '']
  for (let n = 0; n < 10; n++)
    for (const [kind, film] of [
      ['direct', direct],
      ['converted', converted],
    ] as const) {
      await node.owner.call('POST /api/files/batch-mark', { ids, watched: false })
      const started = await start(browser, film)
      const [first = []] = conversions()
      const place = 201 + 27 * n // nothing is converted so far ahead
      await started.page.locator('video').evaluate(async (one: HTMLVideoElement) => {
        while (one.currentTime < 3) await new Promise((resolve) => setTimeout(resolve, 100))
      })
      times.start[kind].push(started.ms)
      times.seek[kind].push(await seek(started.page, place))
      const [second = []] = conversions()
      const segments = kind === 'converted' ? await segmentsOf(started.playlist) : []
      await started.page.goBack()
      await waitUntilIdle()
      await started.page.context().close()
      if (kind === 'direct') continue
      ;[fromStart, playlist] = [first, started.playlist]
      times.start.bare.push((await bare(first, film, segments[0]?.end ?? NaN)).ms)
      times.seek.bare.push(
        (await bare(second, film, segments.find(({ end }) => end > place)?.end ?? NaN)).ms,
      )
    }
  for (const [what, all] of Object.entries(times)) {
    for (const [kind, ms] of Object.entries(all)) printTime(`${what}, ${kind}`, percentile(ms, 50))
    const allowed = percentile(all.direct, 50) + 1.5 * percentile(all.bare, 50)
    limitFigure(`${what} ÷ (direct + 1.5 × bare)`, percentile(all.converted, 50) / allowed, 1)
  }

  const ratios = []
  for (let n = 0; n < 3; n++) {
    // Both run at the same time, because the speed of a virtual machine changes within seconds.
    const alone = bare(fromStart, converted, SECONDS)
    const before = nodeCPU()
    const address = new URL(playlist)
    address.searchParams.set('viewer', `cpu${n}`)
    for (const { url } of await segmentsOf(address.href)) {
      const segment = await node.owner.api.get(url)
      expect(segment.status()).toBe(200)
      await segment.dispose()
    }
    await node.owner.call(`POST /api/files/${converted.id}/converted/stop${address.search}`)
    await waitUntilIdle()
    ratios.push((nodeCPU() - before) / (await alone).cpu)
  }
  limitFigure('CPU of the node and its ffmpeg ÷ bare', percentile(ratios, 50), 1.75, 1.3)
  expect(await downloadedBytes(node.fake.control_url), 'the films are cached').toBe(downloaded)
})

test('converted sound: the downloads for a start in the middle of 4 GB @bench @long', async ({
  browser,
}) => {
  const film = await sendFilm('Long', 'eac3', 4000)
  await expect.poll(async () => (await node.owner.file(film.id)).duration).toBeGreaterThan(0)
  await node.owner.watch(film.id, 2001)
  await waitUntilIdle()
  await node.kill() // that empties its cache
  await node.serve()
  const network = { default: { rtt: '50ms', rate: 5_000_000, slow_start: true } }
  const headers = { 'Content-Type': 'application/json' }
  const patch = { method: 'PATCH', headers, body: JSON.stringify(network) }
  expect((await fetch(`${node.fake.control_url}/network`, patch)).ok).toBe(true)
  const before = await downloadedBytes(node.fake.control_url)
  const { page, ms } = await start(browser, film)
  const bytes = (await downloadedBytes(node.fake.control_url)) - before
  const time = await page.locator('video').evaluate((one: HTMLVideoElement) => one.currentTime)
  expect(time).toBeGreaterThan(1990)
  printTime('start in the middle, not cached', ms)
  limitFigure('MiB before the first picture', bytes / 2 ** 20, 32)
})
