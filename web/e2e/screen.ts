import { type ConsoleMessage, expect, type Page } from '@playwright/test'

/** What the element shows of itself. */
export const video = (page: Page) =>
  page.evaluate(() => {
    const v = document.querySelector('video')
    return v
      ? {
          time: v.currentTime,
          length: v.duration,
          ahead: v.buffered.length ? v.buffered.end(v.buffered.length - 1) : 0,
          width: v.videoWidth,
          seeking: v.seeking,
          paused: v.paused,
          error: v.error?.message,
        }
      : undefined
  })

/** All pictures in sight are there. */
export const pictures = (page: Page) =>
  page.evaluate(() =>
    [...document.images]
      .filter((image) => image.getBoundingClientRect().top < innerHeight)
      .filter((image) => image.getBoundingClientRect().left < innerWidth)
      .every((image) => image.complete && image.naturalWidth > 0),
  )

/** A window for tests in which films play for long. Without a graphics card, each of its pixels costs CPU time in each frame. */
export const SMALL_WINDOW = { width: 480, height: 270 }

/** The film shows a picture and its time moves. */
export async function plays(page: Page, from = 0) {
  await expect.poll(async () => (await video(page))?.width ?? 0).toBeGreaterThan(0)
  await expect.poll(async () => (await video(page))?.time ?? 0).toBeGreaterThan(from + 0.7)
  expect(await video(page)).toMatchObject({ error: undefined, paused: false })
  // The wait is so long that a film could also get there from a wrong place.
  const playedUpToIt = await page
    .locator('video')
    .first()
    .evaluate(
      ({ played }: HTMLVideoElement, from) =>
        Array.from({ length: played.length }).some(
          (_, i) => played.start(i) < from - 40 && played.end(i) > from,
        ),
      from,
    )
  expect(playedUpToIt, `the film began long before second ${from}`).toBe(false)
}

/** Collects what a user's console would show, and each request to a host that is not address's. */
export function watch(page: Page, address: string): string[] {
  const faults: string[] = []
  const own = new URL(address).origin
  page.on('console', (m) => {
    if (isFault(m)) faults.push(m.text())
  })
  page.on('pageerror', (e) => faults.push(e.message))
  page.on('request', (r) => {
    if (/^https?:/.test(r.url()) && new URL(r.url()).origin !== own) faults.push(`asked ${r.url()}`)
  })
  return faults
}

/** Keeps the keyframes from the player. Where a seek lands would otherwise depend on how fast the cache has filled. */
export async function seeksExactly(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const fetch = window.fetch.bind(window)
    window.fetch = (asked, init) =>
      typeof asked === 'string' && asked.endsWith('/keyframes')
        ? Promise.resolve(Response.json({ times: [], offsets: [] }))
        : fetch(asked, init)
  })
}

/** Leaves the player as a person would. A browser that is just closed keeps its place on the converter for a while. */
export async function leave(page: Page): Promise<void> {
  await page.goto('about:blank')
}

/** The subtitles that the film shows now. */
export const cues = (page: Page) =>
  page
    .locator('video')
    .evaluate((film: HTMLVideoElement) =>
      [...film.textTracks].flatMap((track) =>
        [...(track.activeCues ?? [])].map((cue) => (cue as VTTCue).text),
      ),
    )

/** Checks the pitch of the sound that comes out of the film. */
export async function sounds(page: Page, hertz: number) {
  const pitch = () =>
    page.locator('video').evaluate((film: HTMLVideoElement & { analyser?: AnalyserNode }) => {
      if (!film.analyser) {
        const context = new AudioContext()
        film.analyser = context.createAnalyser()
        context.createMediaElementSource(film).connect(film.analyser)
      }
      const levels = new Float32Array(film.analyser.frequencyBinCount)
      film.analyser.getFloatFrequencyData(levels)
      return (
        (levels.indexOf(Math.max(...levels)) * film.analyser.context.sampleRate) /
        film.analyser.fftSize
      )
    })
  await expect.poll(pitch, { intervals: [100] }).toBeCloseTo(hertz, -2)
}

/** Whether a message in the console shows a fault. The browser also logs refused requests there. */
export function isFault(message: ConsoleMessage): boolean {
  const { url } = message.location()
  // The login page checks for a login, and gets a 401.
  const checksLogin = url.includes('/api/auth/')
  // A player's last report can arrive after its login has ended, or after its file is gone.
  const isLateReport =
    url.includes('/playing?') && /status of (401|403|404|410)/.test(message.text())
  return /error|warning/.test(message.type()) && !checksLogin && !isLateReport
}
