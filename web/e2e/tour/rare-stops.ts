// Screens and dialogs that need a special file, connection or login.
import { expect, type Page } from '@playwright/test'
import type { Schemas } from '../../src/lib/api.gen'
import { press } from '../app'
import type { Person } from '../household'
import { plays } from '../screen'
import type { RareLibrary } from './library'
import type { Tour } from './tour'

/** Makes a film that started at second 60 report twice that it has run out of bytes, and pauses it. */
async function stall(page: Page) {
  await plays(page, 64)
  await page.locator('video').evaluate((video: HTMLVideoElement) => {
    Object.defineProperty(video, 'buffered', { value: { length: 0 } })
    for (const event of ['timeupdate', 'waiting', 'playing', 'waiting', 'playing'])
      video.dispatchEvent(new Event(event))
    video.pause()
  })
}

async function slowTelegram(tour: Tour, at: RareLibrary) {
  const cached: Schemas['Cached'] = { size: 1e9, ranges: [], telegram: true, rate: 1e5 }
  await tour.page.route('**/api/files/*/cached', (route) => route.fulfill({ json: cached }))
  await tour.visit('slow Telegram', `${at.episode}?t=60`)
  await stall(tour.page)
  await tour.stop('note', 'Wait {time} to watch it without stops.')
  await tour.press('Wait')
  await tour.stop('countdown', 'It continues in {time}, and then plays without stops.')
  cached.telegram = false
  await tour.stop(
    'no estimate',
    'TelePlay is not loading it ahead now. Keep it at home to watch it later.',
  )
}

async function slowDevice(tour: Tour, at: RareLibrary) {
  const { page } = tour
  const cached = { size: 1e9, ranges: [{ start: 0, end: 1e9 }], telegram: true, rate: 0 }
  await page.route('**/api/files/*/cached', (route) => route.fulfill({ json: cached }))
  // The server has no ffmpeg, so it offers no qualities.
  const qualities = [1080, 720, 360].map((height) => ({ height, bitrate: height * 5_000 }))
  await page.route('**/playback-plan?*', async (route) => {
    const plan = (await (await route.fetch()).json()) as Schemas['PlaybackPlan']
    await route.fulfill({ json: { ...plan, qualities } })
  })
  await tour.visit('slow device', `${at.episode}?t=60`)
  await tour.press('Quality', 'Original')
  await stall(page)
  await tour.stop('note', 'Lower the quality')
  await tour.open('Quality')
}

async function audiobook(tour: Tour, at: RareLibrary, viewer: Person) {
  const [first, second] = at.chapters
  await viewer.watch(first, 120)
  await tour.visit('book', at.book, 'Resume')
  await tour.openMenus()
  await tour.visit('chapter', `/watch/${first}`)
  await tour.openMenus()
  await tour.press('Sleep timer: {state}', 'End of chapter')
  await tour.stop('sleep timer')
  await tour.visit('book in the mini player', '/')
  await tour.press('Stop and close')
  await tour.stop('closed')
  for (const chapter of [first, second]) await viewer.watch(chapter, 240)
  await viewer.open(tour.page, at.book)
  await tour.arrive('finished book')
}

async function dialogs(tour: Tour, at: RareLibrary) {
  const { page } = tour
  const choose = async (...names: string[]) => {
    await page.locator('main li [aria-haspopup]').dispatchEvent('click')
    await tour.press(...names)
  }
  await tour.visit('joined film', at.joined)
  await choose('More', 'Separate into pieces…')
  await tour.opened('separate', 'Separate “{name}”?')
  await choose('Keep at home')
  await tour.opened('no room', '“{name}” does not fit')
  await choose('Move to…')
  await page.locator('dialog').getByText('Attic').click()
  await tour.opened('give', 'Give “{name}” to {person}?')
}

async function miniApp(tour: Tour) {
  const { page } = tour
  const address = new URL('/auth#tgWebAppData=old', page.url()).href
  await page.context().clearCookies()
  await page.goto(address)
  await tour.arrive('Mini App', 'Telegram could not log you in')
  // Telegram's website shows the app in a frame.
  await page.addInitScript(() => Object.assign(window, { parent: {} }))
  await page.goto('about:blank')
  await page.goto(address)
  await tour.arrive('Mini App in a frame', 'TelePlay needs its own tab')
}

async function publicLink(tour: Tour, at: RareLibrary) {
  const { page } = tour
  const unlock = async (password: string) => {
    await page.locator('[type=password]').fill(password)
    await press(page, 'Enter')
  }
  await page.context().clearCookies()
  await page.goto(at.cinemaLink)
  await unlock('wrong')
  await expect(page.getByRole('alert')).toBeVisible()
  await tour.arrive('public link with a wrong password')
  await unlock('open sesame')
  await expect(page.getByRole('list')).toBeVisible()
  await tour.arrive('public link to a folder')
  const files = { video: 'Fog.mkv', audio: 'Steps.mp3', img: 'Dunes.jpg' }
  for (const [element, name] of Object.entries(files)) {
    await page.getByRole('link', { name }).click()
    await expect(page.locator(element)).toBeVisible()
    await tour.arrive(`public link to ${name}`)
    await page.locator('main a').first().click()
  }
}

export const RARE_PARTS = {
  'a slow connection to Telegram': slowTelegram,
  'a slow connection to the device, and qualities': slowDevice,
  'an audiobook': audiobook,
  'separate, no room and give': dialogs,
  'the Mini App': miniApp,
  'an unlocked public link': publicLink,
}
