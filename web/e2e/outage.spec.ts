import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import { button, card, command, forgiveFailedRequests, press, row, test } from './app'
import { check } from './axe'
import { Films } from './demo'
import { sentFile } from './household'
import { LoneNode } from './lone-node'
import { plays, video } from './screen'

const NO_TELEGRAM = /^TelePlay can’t reach Telegram\. Your film will resume automatically\./

const films = new Films()
let film: string
let dir: string
let node: LoneNode

// A Matroska film of two minutes, with 2 Mbit/s.
test.beforeAll(() => void (film = films.daybreak()[2] ?? ''))
test.afterAll(() => films.remove())
test.afterEach(async ({ page }) => {
  await page.close()
  await node.stop()
  rmSync(dir, { recursive: true })
})

/** Starts a node that has the film, and returns the film's id. */
async function start(settings: Record<string, string>): Promise<number> {
  dir = mkdtempSync(join(tmpdir(), 'teleplay-outage-'))
  node = new LoneNode(dir, settings)
  await node.start()
  const [id = 0] = await node.owner.send([films.describe(film)])
  return id
}

async function control(method: string, path: string, body: object) {
  const init = { method, headers: { 'Content-Type': 'application/json' } }
  const answer = await fetch(node.fake.control_url + path, { ...init, body: JSON.stringify(body) })
  expect(answer.ok, await answer.text()).toBe(true)
}

async function setTelegram(state: 'up' | 'refuse' | 'blackhole') {
  const body = state === 'up' ? { up: true } : { up: false, how: state }
  for (const dc of [2, 4]) await control('PUT', `/dcs/${dc}`, body)
}

const cached = (id: number) => node.owner.call<Schemas['Cached']>(`GET /api/files/${id}/cached`)

/** Reads a range of a file. The first download needs a new auth key, which may take long. */
async function read(id: number, range: string) {
  const headers = { Range: `bytes=${range}` }
  const get = () => node.owner.api.get(`/api/stream/${id}`, { headers })
  await expect(async () => expect(await get()).toBeOK()).toPass()
}

/** Reads the index and the first bytes of a file, or all, and waits until they are on the disk. */
async function cache(id: number, bytes?: number) {
  const end = bytes ?? (await cached(id)).size
  await read(id, '-100000')
  await read(id, `0-${end - 1}`)
  await expect.poll(async () => (await cached(id)).ranges[0]?.end).toBeGreaterThanOrEqual(end)
}

async function open(page: Page, id: number) {
  await node.owner.open(page, '/library')
  await page.locator(`a[href="/watch/${id}"]`).first().click()
}

const time = async (page: Page) => (await video(page))?.time ?? 0

test('without Telegram, Home offers what is at home, and a film plays what is cached', async ({
  page,
  faults,
}) => {
  const id = await start({ FILL: 'off' })
  const [short = 0] = await node.owner.send([sentFile(films.webm())])
  await cache(short)
  await cache(id, 2_000_000)
  await setTelegram('refuse')

  await page.goto(`${node.url}/login`)
  await expect(page.getByRole('alert')).toContainText('TelePlay can’t reach Telegram')
  await check(page, 'login without Telegram')

  await node.owner.open(page, '/')
  const notice = page.getByRole('status').filter({ hasText: 'TelePlay can’t reach Telegram' })
  await expect(notice).toBeVisible()
  await expect(card(row(page, 'At home'), 'Sunrise')).toBeVisible()
  await expect(card(row(page, 'At home'), 'Daybreak')).toHaveCount(0)
  await check(page, 'Home without Telegram')

  await command(page, card(row(page, 'New films'), 'Daybreak'), 'Play')
  await plays(page)
  await expect(page.getByRole('img', { name: /^\d\d? % of this film is at home$/ })).toBeAttached()
  await press(page, '7')
  await expect(page.getByText(NO_TELEGRAM)).toBeVisible()
  await check(page, 'a film without Telegram')

  await press(page, '0')
  await expect.poll(() => time(page)).toBeLessThan(60)
  await plays(page)
  await expect(page.getByText(NO_TELEGRAM)).toHaveCount(0)

  await press(page, '7')
  await expect(page.getByText(NO_TELEGRAM)).toBeVisible()
  await setTelegram('up')
  await expect.poll(() => time(page)).toBeGreaterThan(85)
  await expect(page.getByText(NO_TELEGRAM)).toHaveCount(0)
  await page.goBack()
  await expect(row(page, 'New films')).toBeVisible()
  await expect(notice).toHaveCount(0)
  forgiveFailedRequests(faults)
})

test('a flood wait: the film names it, and resumes without a new load @long', async ({ page }) => {
  const id = await start({ FILL: 'off' })
  await cache(id, 3_000_000)
  const error = { code: 420, message: 'FLOOD_WAIT_25' }
  await control('POST', '/faults', { method: 'upload.getFile', do: { error } })
  await open(page, id)
  await plays(page)
  await page.locator('video').evaluate((film: HTMLVideoElement) => {
    film.addEventListener('emptied', () => (film.dataset.reloaded = 'yes'))
  })
  await press(page, '7')
  const note = page.getByText('Telegram asks us to slow down. Your film will resume automatically.')
  await expect(note).toBeVisible()
  await expect.poll(() => time(page)).toBeGreaterThan(85)
  await expect(note).toHaveCount(0)
  await expect(page.locator('video')).not.toHaveAttribute('data-reloaded')
})

test('Telegram goes silent: the film runs out, names the cause, and resumes @long', async ({
  page,
  faults,
}) => {
  const id = await start({ FILL: 'off' })
  await cache(id, 3_000_000)
  await setTelegram('blackhole')
  const reports: number[] = []
  page.on('request', (asked) => asked.url().endsWith('/progress') && reports.push(Date.now()))
  await open(page, id)
  await plays(page)
  await expect(page.getByText(NO_TELEGRAM)).toBeVisible()

  // The node ends the stream after 30 s, and Chromium gives up after its own tries.
  const [stopped, before] = [await time(page), reports.length]
  await expect.poll(() => reports.length).toBeGreaterThan(before + 3)
  await expect(page.getByText(NO_TELEGRAM)).toBeVisible()
  await expect(page.getByRole('alert')).toHaveCount(0)

  await press(page, '0')
  await expect.poll(() => time(page)).toBeLessThan(stopped - 1)
  await plays(page)
  await setTelegram('up')
  await expect.poll(() => time(page)).toBeGreaterThan(stopped + 2)
  forgiveFailedRequests(faults)
})

test('a film that cannot even start is not blamed on the browser @long', async ({
  page,
  faults,
}) => {
  // Without a disk, the node cannot say which bytes it has.
  await start({ FILL: 'off', CACHE_DISK_SIZE: '0' })
  const [id = 0] = await node.owner.send([films.describe(films.indexLast())])
  await node.kill()
  await node.serve()
  await read(id, '0-0')
  await setTelegram('blackhole')
  await open(page, id)
  await expect(page.getByText(NO_TELEGRAM)).toBeVisible()
  await expect.poll(async () => (await video(page))?.error).toBeDefined()
  await setTelegram('up')
  await expect.poll(() => time(page)).toBeGreaterThan(1)
  await expect(page.getByRole('alert')).toHaveCount(0)
  forgiveFailedRequests(faults)
})

test('a slow line: the film waits, and then plays to its end without a stop @long', async ({
  page,
}) => {
  const id = await start({})
  await control('PATCH', '/network', { default: { downlink: 170_000 } })
  await open(page, id)
  await expect(page.getByText(/^Wait \d+:\d\d to watch it without stops\.$/)).toBeVisible()
  await check(page, 'a slow line')
  await button(page, 'Wait').click()
  await expect(page.getByText(/^It continues in \d+:\d\d/)).toBeVisible()
  await expect(button(page, 'Keep at home')).toBeVisible()
  await check(page, 'waiting for a slow line')

  const from = await time(page)
  await expect.poll(() => time(page)).toBeGreaterThan(from + 1)
  const stops = await page.locator('video').evaluate(
    (media: HTMLVideoElement) =>
      new Promise((resolve) => {
        let stops = 0
        // On a busy machine, a film also waits for its decoder.
        media.addEventListener('waiting', () => {
          const { buffered, currentTime } = media
          const ends = Array.from({ length: buffered.length }, (_, i) => buffered.end(i))
          if (
            !ends.some(
              (end, i) =>
                buffered.start(i) <= currentTime &&
                end > Math.min(currentTime + 4, media.duration - 1),
            )
          )
            stops++
        })
        media.addEventListener('ended', () => resolve(stops))
      }),
  )
  expect(stops).toBe(0)
})

test('a slow way to the browser is not blamed on Telegram @long', async ({ page }) => {
  const id = await start({})
  await cache(id)
  await node.owner.open(page, '/')
  await expect(card(row(page, 'New films'), 'Daybreak')).toBeVisible()
  const browser = await page.context().newCDPSession(page)
  const line = { offline: false, latency: 0, downloadThroughput: 130_000, uploadThroughput: -1 }
  await browser.send('Network.enable')
  await browser.send('Network.emulateNetworkConditions', line)
  await command(page, card(row(page, 'New films'), 'Daybreak'), 'Play')
  await expect(page.getByText(/reaches this device too slowly/)).toBeVisible()
  await expect(page.getByText(/Telegram/)).toHaveCount(0)
  await check(page, 'a slow way to the browser')
})
