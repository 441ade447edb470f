import { expect, type Page, test } from '@playwright/test'
import { Demo, Films } from './demo'
import { seeksExactly, video, watch } from './screen'

interface File {
  id: number
  file_type: string
  thumbnail_url: string | null
}

let demo: Demo
let page: Page
let faults: string[]
let film: File
const films = new Films()

test.beforeAll(async ({ browser }) => {
  // With ffmpeg, the server would make the thumbnail of the first test.
  demo = await Demo.start(1, undefined, { FFMPEG_PATH: 'off' })
  page = await browser.newPage()
  faults = watch(page, demo.ready.url)
  await seeksExactly(page)
  await page.clock.install()
  await page.goto((await demo.say('/web')).buttons?.[0]?.[0]?.url ?? '')
  await page.getByRole('button', { name: /log in as/i }).click()
  await expect(page.getByRole('button', { name: /account/i })).toBeVisible()
  film = await add(films.withoutThumbnail(films.webm()))
})

test.afterAll(async () => {
  await page.close()
  await demo.stop()
  films.remove()
})

test.afterEach(() => expect(faults.splice(0)).toEqual([]))

/** Sends a file to the bot, and returns it as the library has it. */
async function add(media: object): Promise<File> {
  await demo.send({ media })
  const response = await page.request.get(`${demo.ready.url}/api/files?sort=created_at&order=desc`)
  return ((await response.json()) as { files: [File] }).files[0]
}

const invented = (kind: string, file_name: string) =>
  add({ kind, file_name, source: { seed: file_name.length, size: 2_000 } })

const open = ({ id }: { id: number }, search = '') =>
  page.goto(`${demo.ready.url}/watch/${id}${search}`)

const time = async () => (await video(page))?.time ?? -1
const media = () =>
  page.locator('video, audio').evaluate((element: HTMLMediaElement) => {
    const { paused, muted, volume, playbackRate, readyState } = element
    return { paused, muted, volume, speed: playbackRate, ready: readyState > 2 }
  })

/** Checks which element has the focus, and that the focus can be seen. */
async function hasFocus(name: string | RegExp) {
  await expect(page.locator(':focus')).toHaveAccessibleName(name)
  await expect(page.locator(':focus')).toHaveCSS('outline-style', 'solid')
  await expect(page.locator(':focus')).toBeInViewport()
}

async function press(key: string, focus?: string | RegExp) {
  await page.keyboard.press(key)
  if (focus !== undefined) await hasFocus(focus)
}

/** Opens a film or a song, and pauses it. A browser may refuse to start it without a press. */
async function openPaused(file: File, search = '') {
  await open(file, search)
  await expect.poll(media).toMatchObject({ ready: true })
  if (!(await media()).paused) await press('Enter')
  await hasFocus('Play')
}

async function backLeaves() {
  await press('Backspace')
  await expect(page.getByRole('button', { name: /account/i })).toBeVisible()
}

test('a film without a thumbnail gets one frame from its first viewer, and no black one', async () => {
  expect(film).toMatchObject({ file_type: 'video', thumbnail_url: null })
  const sent: string[] = []
  page.on('request', (request) => {
    if (request.method() === 'PUT' && request.url().includes('/api/thumbnail/'))
      sent.push((request.postDataJSON() as { jpeg: string }).jpeg)
  })
  const playUntil = async (start: number, end: number) => {
    await openPaused(film, `?t=${start}`)
    await press('Enter', 'Pause')
    await expect.poll(time, { intervals: [100] }).toBeGreaterThan(end)
  }
  await playUntil(6, 10)
  expect(sent).toHaveLength(1)

  const look = (url: string) =>
    page.evaluate(async (src) => {
      const image = Object.assign(new Image(), { src })
      await image.decode()
      const context = new OffscreenCanvas(1, 1).getContext('2d')
      context?.drawImage(image, 0, 0)
      return { width: image.width, corner: context?.getImageData(0, 0, 1, 1).data[0] ?? 0 }
    }, url)
  expect((await look(`data:image/jpeg;base64,${sent[0]}`)).width).toBe(640)
  const url = `/api/thumbnail/${film.id}`
  await expect.poll(async () => (await page.request.get(demo.ready.url + url)).status()).toBe(200)
  expect((await look(url)).corner).toBeGreaterThan(150)

  await playUntil(20, 21)
  expect(sent).toHaveLength(1)
})

test('W2: the address holds the start position, which wins over the saved one', async () => {
  for (const start of [20, 2]) {
    await openPaused(film, `?t=${start}`)
    const seekedTo = await page
      .locator('video')
      .evaluate((element: HTMLVideoElement) =>
        element.played.length > 0 ? element.played.start(0) : element.currentTime,
      )
    expect(seekedTo).toBeCloseTo(start, 0)
  }
})

test('a remote control reaches and presses every control of a film', async () => {
  await openPaused(film, '?t=0')
  const start = await time()
  const moved = (by: number) => expect.poll(time).toBeCloseTo(start + by, 0)
  await press('ArrowRight', 'Play')
  await press('ArrowRight', 'Play')
  await press('ArrowLeft', 'Play')
  await moved(5)

  await press('ArrowUp', 'Back to the library')
  await press('ArrowDown', 'Play')
  await press('ArrowDown', 'Back 10 seconds')
  await press('ArrowRight', 'Forward 10 seconds')
  await press('Enter')
  await moved(15)
  await press('ArrowLeft', 'Back 10 seconds')
  await press('Enter')
  await moved(5)

  await press('ArrowRight')
  await press('ArrowRight', 'Subtitles') // the film has none, but its owner can add some
  await press('ArrowRight', 'Speed, now 1×')
  await press('Enter', '1×')
  await press('Backspace', 'Speed, now 1×')
  await press('Enter', '1×')
  await press('ArrowUp', '0.75×')
  await press('Enter', 'Speed, now 0.75×')

  const fullScreen = () => page.evaluate(() => document.fullscreenElement !== null)
  await press('ArrowRight', 'More')
  await press('ArrowRight', 'Full screen')
  await press('Enter')
  await expect.poll(fullScreen).toBe(true)
  await press('Backspace', 'Full screen')
  await expect.poll(fullScreen).toBe(false)

  await press('ArrowRight', 'Mute')
  await press('Enter', 'Sound on')
  await press('Enter', 'Mute')
  await press('ArrowRight', 'Volume')
  await press('ArrowLeft', 'Volume')
  await press('ArrowDown', 'Volume')
  await press('ArrowUp', 'Play')
  expect(await media()).toMatchObject({ paused: true, muted: false, volume: 0.95, speed: 0.75 })
  await backLeaves()
})

test('the controls hide while a film plays, and OK then pauses it', async () => {
  await openPaused(film, '?t=0')
  await press('Enter', 'Pause')
  await press('ArrowDown', 'Back 10 seconds')
  await page.clock.fastForward(5_000)
  await expect(page.getByRole('main')).toHaveAttribute('data-bare', 'true')
  await press('Enter', 'Play')
  await expect(page.getByRole('main')).toHaveAttribute('data-bare', 'false')
})

test('the whole page is dark around a film, also in the light theme', async () => {
  await openPaused(film, '?t=0')
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark')
})

test('a remote control starts a resumed film over', async () => {
  await openPaused(film, '?t=20')
  await press('ArrowUp', 'Start over')
  await press('Enter', 'Play')
  await expect.poll(time).toBe(0)
})

test('a remote control plays a song, and leaves a picture and a document', async () => {
  await openPaused(await add({ ...films.withoutThumbnail(films.song()), kind: 'audio' }))
  await press('Enter', 'Pause')
  await press('ArrowDown', 'Previous')
  await backLeaves()

  await open(await add(films.withoutThumbnail(films.picture())))
  await expect(page.getByRole('img', { name: 'Bars.png' })).toBeVisible()
  await hasFocus('Next photo')
  await press('ArrowDown', 'Slide show')
  await press('ArrowLeft', 'Download')
  await Promise.all([page.waitForEvent('download'), press('Enter')])
  await press('ArrowRight', 'Slide show')
  await press('ArrowUp', 'Next photo')
  await press('ArrowUp', 'Back to the library')
  await backLeaves()

  await open(await invented('document', 'Notes.txt'))
  await hasFocus(/^Download 2/)
  await Promise.all([page.waitForEvent('download'), press('Enter')])
  await press('ArrowUp', 'Back to the library')
  await press('ArrowDown', /^Download 2/)
  await backLeaves()
})

test('a remote control finds the way out of errors', async () => {
  await open(await invented('video', 'Broken.mp4'))
  await expect(page.getByRole('alert')).toContainText('cannot play this file')
  await hasFocus('Open in VLC')
  await press('ArrowRight', 'Download')
  await press('ArrowRight', 'Try again')
  await press('ArrowDown', 'Play')
  await press('ArrowUp', 'Open in VLC')
  await backLeaves()

  await open({ id: 999_999 })
  await hasFocus('Go to the library')
  await press('ArrowUp', 'Back to the library')
  await backLeaves()
  expect(faults.splice(0)).toEqual([expect.stringContaining('404')])
})
