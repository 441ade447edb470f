import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, type Page, request } from '@playwright/test'
import {
  button,
  card,
  choose,
  collectFaults,
  command,
  forgiveFailedRequests,
  household,
  press,
  row,
  test,
  toasts,
} from './app'
import { check } from './axe'
import { sentFile } from './household'
import { Media } from './media'
import { cues, leave, plays, seeksExactly, sounds, video } from './screen'

const media = new Media()
let folder: number
let episodes: number[]

const home = household(
  async ({ owner }) => {
    const srt = (text: string) =>
      Buffer.from(`1\r\n00:00:40,000 --> 00:00:50,000\r\n${text}\r\n`, 'latin1')
    const ass =
      '\ufeff[Events]\nDialogue: 0,0:00:40.00,0:00:50.00,Default,,0,0,0,,{\\i1}Привет{\\i0}\\Nмир\n'
    folder = await owner.addFolder('Harbour')
    const files = [
      media.episode('Harbour.S01E01.mkv'),
      media.episode('Harbour.S01E02.mp4'),
      media.write('Harbour.S01E01.de.srt', srt('Grüße von der Fähre')),
      media.write('Harbour.S01E01.ru.ass', Buffer.from(ass, 'utf16le')),
      media.write('Harbour.S01E02.ger.srt', srt('Später')),
    ]
    episodes = await owner.send(
      files.map((file) => sentFile(file)),
      folder,
    )
  },
  { ffmpeg: true },
)
test.beforeEach(({ page }) => seeksExactly(page))
test.afterAll(() => media.remove())
test.beforeEach(async () => {
  await home().owner.call('POST /api/files/batch-mark', { ids: episodes, watched: false })
  await home().owner.call(`PATCH /api/files/${episodes[0]}/tracks`, { forget: true })
})

const FIRST = 'Harbour · S1 E1'
const SECOND = 'Harbour · S1 E2'
const time = async (page: Page) => (await video(page))?.time ?? -1
const seek = (page: Page, to: number) => page.getByRole('slider', { name: 'Seek' }).fill(String(to))

async function play(page: Page) {
  await home().owner.open(page, `/folder/${folder}`)
  await card(page, FIRST).click()
  await plays(page, -0.5)
}

async function more(page: Page, name: string) {
  await page.mouse.move(600, 300, { steps: 2 })
  await button(page, 'More').click()
  await page.getByRole('menuitem', { name }).click()
}

test('W13, continue watching and next episode: resume prompt, countdown of 10 s, the end', async ({
  page,
}) => {
  await home().owner.watch(episodes[0], 200)
  await page.clock.install()
  await play(page)
  await expect(page.getByText(/Resumed at 3:/)).toBeVisible()
  await button(page, 'Start over').click()
  await expect.poll(() => time(page)).toBeLessThan(20)

  const prepared = page.waitForRequest(`**/files/${episodes[1]}/prepare`)
  await seek(page, 359.5)
  await prepared
  await expect(page.getByRole('timer')).toHaveText(/starts in (10|9|8) seconds/)
  await expect(button(page, 'Play now')).toBeFocused()
  await button(page, 'Cancel').click()
  await page.clock.fastForward(11_000)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(FIRST)
  await check(page, 'next episode')

  await seek(page, 359.5)
  await button(page, 'Play').click()
  await expect(page.getByRole('timer')).toHaveText(/starts in/)
  await page.clock.fastForward(10_000)
  await expect(page).toHaveURL(new RegExp(`/watch/${episodes[1]}$`))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(SECOND)
  await plays(page, -0.5)
  await expect.poll(async () => (await home().owner.file(episodes[0])).completed).toBe(true)

  await seek(page, 359.5)
  await button(row(page, 'The end'), 'Done').click()
  await expect(card(page, FIRST)).toBeVisible()
  await expect(page.locator('video')).toHaveCount(0)
})

test('W13, subtitles and audio tracks: chosen before and while playing, and kept for the series', async ({
  page,
}) => {
  test.slow()
  await home().owner.open(page, `/folder/${folder}`)
  await command(page, card(page, FIRST), 'Audio and subtitles…')
  await button(page.getByRole('group', { name: 'Audio' }), 'German').click()
  await button(page.getByRole('group', { name: 'Subtitles' }), 'Russian').click()
  await check(page, 'tracks')
  await button(page, 'Play').click()
  await plays(page, -0.5)
  await sounds(page, 2000)
  await seek(page, 100)
  await choose(page, 'Audio', 'English')
  await plays(page, 99.5)
  await sounds(page, 300)
  await choose(page, 'Audio', 'French')
  await expect(page.locator('video')).toHaveAttribute('data-step', 'sound')
  await plays(page, 99.5)
  await sounds(page, 440)
  await press(page, 'a')
  await sounds(page, 300)
  await press(page, 'a')
  await sounds(page, 2000)

  await press(page, 'k')
  await seek(page, 40.5)
  await expect.poll(() => cues(page)).toEqual(['<i>Привет</i>\nмир'])
  await choose(page, 'Subtitles', 'German')
  await expect.poll(() => cues(page)).toEqual(['Grüße von der Fähre'])
  await button(page, 'Subtitles').click()
  await page.getByRole('menuitem', { name: 'Size and delay…' }).click()
  const before = await page.screenshot({ clip: { x: 300, y: 560, width: 500, height: 130 } })
  await button(page, 'Large').click()
  expect(
    (await page.screenshot({ clip: { x: 300, y: 560, width: 500, height: 130 } })).equals(before),
  ).toBe(false)
  await check(page, 'subtitles')
  await button(page, '+1 s: subtitles later').click()
  await press(page, '[')
  await expect(page.getByRole('status', { name: 'Delay' })).toHaveText('+0.95 s')
  await expect.poll(() => cues(page)).toEqual([])
  await seek(page, 50.5)
  await expect.poll(() => cues(page)).toEqual(['Grüße von der Fähre'])

  await button(page, 'Next episode').click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(SECOND)
  await plays(page, -0.5)
  await seek(page, 41)
  await expect.poll(() => cues(page)).toEqual(['Später'])
  expect(await page.locator('video').getAttribute('src')).toContain('audio=1')
  await sounds(page, 2000)
})

test('a film keeps its sound, its added subtitles and their delay on another device', async ({
  page,
  browser,
  faults,
}) => {
  const { owner } = home()
  const [film] = await owner.send([sentFile(media.episode('Ferry (2016).mkv'))])
  await owner.open(page, `/watch/${film}?t=45`)
  await choose(page, 'Audio', 'German')
  await button(page, 'Subtitles').click()
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('menuitem', { name: 'Add subtitles…' }).click()
  await (
    await chooser
  ).setFiles(media.write('download.srt', '1\n00:00:40,000 --> 00:05:00,000\nHola\n'))
  await page.getByRole('combobox', { name: 'Language' }).selectOption('Spanish')
  await check(page, 'language of subtitles')
  await button(page, 'Add').click()
  await expect.poll(() => cues(page)).toEqual(['Hola'])
  forgiveFailedRequests(faults) // the node has asked for the language
  await press(page, ']', ']')
  await leave(page)
  await expect
    .poll(() => owner.call(`GET /api/files/${film}/playback-plan`))
    .toMatchObject({ delays: [{ seconds: 0.1 }] })

  const device = await browser.newContext()
  collectFaults(device, faults)
  const other = await device.newPage()
  await owner.open(other, `/watch/${film}?t=45`)
  await expect.poll(() => cues(other)).toEqual(['Hola'])
  await expect(other.locator('video')).toHaveAttribute('src', /audio=1/)
  await press(other, ']')
  await expect(other.getByRole('status', { name: 'Delay' })).toHaveText('+0.15 s')
  await device.close()
})

test('W13: chapters, media keys, picture in picture and the mini player', async ({ page }) => {
  await page.addInitScript(() => {
    const handlers: Record<string, unknown> = {}
    Object.assign(window, { handlers })
    navigator.mediaSession.setActionHandler = (action, handler) => void (handlers[action] = handler)
  })
  const mediaKey = (action: string) =>
    page.evaluate(
      (action) =>
        (window as unknown as { handlers: Record<string, (details: object) => void> }).handlers[
          action
        ]?.({}),
      action,
    )
  await play(page)
  await button(page, 'Skip intro').click()
  await plays(page, 29.5)
  await mediaKey('pause')
  await choose(page, 'Chapters', '5:30 · Credits')
  await expect(button(page, 'Play now')).toBeVisible()
  await mediaKey('seekbackward')
  await expect.poll(() => time(page)).toBeCloseTo(320, 0)
  expect(
    await page.evaluate(() => [
      navigator.mediaSession.metadata?.title,
      navigator.mediaSession.playbackState,
    ]),
  ).toEqual([FIRST, 'paused'])
  await press(page, '?')
  await check(page, 'player keys')
  await press(page, 'Escape', '1')
  await mediaKey('play')

  await page
    .locator('video')
    .evaluate((film) =>
      film.addEventListener('emptied', () => film.setAttribute('data-loaded-again', '')),
    )
  await more(page, 'Mini player')
  await page.getByRole('link', { name: 'Photos' }).click()
  await expect(row(page, 'Now playing').locator('video')).toBeVisible()
  await plays(page, await time(page))
  await check(page, 'mini player')
  await row(page, 'Now playing').getByRole('link').click()
  await expect(page.locator('main video')).not.toHaveAttribute('data-loaded-again')

  await more(page, 'Picture in picture')
  await expect
    .poll(() => page.evaluate(() => document.pictureInPictureElement?.tagName))
    .toBe('VIDEO')
  await page.goBack()
  await plays(page, await time(page))
  await button(page, 'Stop and close').click()
  await expect(page.locator('video')).toHaveCount(0)
})

test('W15, a format for VLC: stats, a playlist and a stream link that need no login', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read'])
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText())
  await play(page)
  await press(page, 'i')
  const stats = page.getByRole('complementary', { name: 'Stats' })
  await expect(stats).toContainText('site default')
  await button(stats, 'Copy').click()
  expect(await clipboard()).toMatch(
    /^Method: Direct\nReason: .+\nFormat: .+, h264, aac\nPicture: 320 × 180\nNode: .+\nBitrate: .+\nThroughput: .+\nBuffer: \d+\.\d s\nDropped frames: \d+ of \d+\nNode changes: 0$/,
  )
  await check(page, 'stats')

  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(stats, 'Open in VLC').click(),
  ])
  await expect(toasts(page)).toContainText('Open it in VLC')
  expect(await video(page)).toMatchObject({ paused: true })
  await press(page, 'k')
  await plays(page, -0.5)
  await press(page, 'Escape')
  await more(page, 'Share')
  await page.getByRole('menuitem', { name: 'Copy stream link' }).click()
  await expect(toasts(page)).toContainText('Copied the link')
  const stranger = await request.newContext()
  for (const link of [
    /^http.*/m.exec(readFileSync(await download.path(), 'utf8'))?.[0] ?? '',
    await clipboard(),
  ])
    expect(
      (await (await stranger.get(link)).body()).equals(
        readFileSync(`${media.dir}/Harbour.S01E01.mkv`),
      ),
    ).toBe(true)
})

test('AirPlay: in a browser that has it, the film is loaded by an address that needs no cookies @long', async ({
  page,
}) => {
  await page.addInitScript(() => {
    Object.assign(window, { WebKitPlaybackTargetAvailabilityEvent: Event })
    Object.assign(HTMLMediaElement.prototype, {
      webkitShowPlaybackTargetPicker: () => (document.title = 'picker'),
    })
  })
  await play(page)
  const address = await page.locator('video').evaluate((film: HTMLVideoElement) => film.currentSrc)
  expect((await (await request.newContext()).head(address)).status()).toBe(200)
  await more(page, 'AirPlay')
  await expect(page).toHaveTitle('picker')
})

test.describe(() => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('phone: the buttons of an episode fit one row', async ({ page }) => {
    await play(page)
    await expect(button(page, 'Chapters')).toBeVisible()
    const [first, last] = [button(page, 'Next episode'), button(page, 'Full screen')]
    expect((await first.boundingBox())?.y).toBe((await last.boundingBox())?.y)
    await expect(last).toBeInViewport({ ratio: 1 })
  })

  test('phone, held sideways: Episodes keeps its Close in sight', async ({ page }) => {
    await page.setViewportSize({ width: 844, height: 390 })
    await home().owner.open(page, `/watch/${episodes[1]}`)
    await expect(button(page, 'Episodes')).toBeAttached()
    await press(page, 'e')
    const episode = page.getByRole('button', { name: /^S1 E2/ })
    await expect(episode).toBeFocused()
    await expect(episode).toBeInViewport({ ratio: 0.9 })
    await expect(button(page, 'Close')).toBeInViewport({ ratio: 1 })
  })

  test('phone: a double tap skips and does not pause @long', async ({ page }) => {
    await play(page)
    const touch = await page.context().newCDPSession(page)
    // The taps carry their times, so that a busy machine does not turn them into two single ones.
    const doubleTap = async (x: number) => {
      const start = Date.now() / 1_000
      for (const [i, type] of (
        ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'] as const
      ).entries())
        await touch.send('Input.dispatchTouchEvent', {
          type,
          timestamp: start + i * 0.05,
          touchPoints: i % 2 ? [] : [{ x, y: 400 }],
        })
    }
    await seek(page, 100)
    await doubleTap(350)
    await plays(page, 109.5)
    await page.touchscreen.tap(195, 400)
    await expect(button(page, 'Play')).toBeVisible()
    const paused = await time(page)
    await doubleTap(40)
    await expect.poll(() => time(page)).toBeCloseTo(paused - 10, 0)
    expect(await video(page)).toMatchObject({ paused: true })
    expect(await page.evaluate(() => document.fullscreenElement)).toBeNull()
  })
})

test('W16, share a film: a page with a password and an end, until the link is revoked', async ({
  page,
  context,
  faults,
}) => {
  await home().owner.open(page, `/folder/${folder}`)
  await command(page, card(page, FIRST), 'Public link…')
  await button(page, '1 day').click()
  await page.getByLabel('Password').fill('sésame')
  await button(page, 'Create link').dblclick()
  const link = await page.getByText(/\/api\/public\//).innerText()
  await check(page, 'public link')

  await context.clearCookies()
  const guest = await context.newPage()
  await guest.goto(link)
  await guest.getByLabel('Password').fill('wrong')
  await press(guest, 'Enter')
  await expect(guest.getByRole('alert')).toContainText('This password is wrong')
  await check(guest, 'shared password')
  await guest.getByLabel('Password').fill('sésame')
  await press(guest, 'Enter')
  await expect(guest).toHaveTitle(/^Harbour/)
  const tomorrow = new Date(Date.now() + 86_400_000).toLocaleDateString('en-GB', {
    dateStyle: 'long',
    timeZone: 'UTC',
  })
  await expect(guest.getByText(`works until ${tomorrow}`)).toBeVisible()
  await check(guest, 'shared film')
  await guest.locator('video').click()
  await guest.locator('video').evaluate((film: HTMLVideoElement) => {
    film.currentTime = 41
    Object.assign(film.textTracks[0] ?? {}, { mode: 'showing' })
  })
  await plays(guest, 40.5)
  await expect.poll(() => cues(guest)).toEqual(['Grüße von der Fähre'])
  const [download] = await Promise.all([
    guest.waitForEvent('download'),
    guest.getByRole('link', { name: 'Download' }).click(),
  ])
  expect(download.suggestedFilename()).toBe('Harbour.S01E01.mkv')

  await home().owner.open(page, '/settings/links')
  await button(page, /^Change the link/).click()
  await button(page, '1 year').click()
  await button(page, 'Save').click()
  await expect(
    page.getByText(`${new Date(Date.now() + 365 * 86_400_000).getFullYear()} · with password`),
  ).toBeVisible()
  await check(page, 'links')
  await button(page, 'Revoke the link to Harbour.S01E01.mkv').click()
  await expect(page.getByText('No public links')).toBeVisible()
  await guest.reload()
  await expect(guest.getByText('Ask for a new link')).toBeVisible()
  await check(guest, 'shared revoked')
  forgiveFailedRequests(faults)
})

test('downloads for a journey: a season with its subtitles is one download', async ({ page }) => {
  await home().owner.open(page, '/library')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    command(page, card(page.getByRole('main'), 'Harbour'), 'Download'),
  ])
  expect(download.suggestedFilename()).toBe('Harbour.zip')
  const list = execFileSync('unzip', ['-t', await download.path()], { encoding: 'utf8' })
  expect(
    list
      .match(/Harbour\.S\S+(?= +OK)/g)
      ?.sort()
      .join(' ')
      .replaceAll('Harbour.', ''),
  ).toBe('S01E01.de.srt S01E01.mkv S01E01.ru.ass S01E02.ger.srt S01E02.mp4')
})
