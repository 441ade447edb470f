import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { button, household, rail, row, test } from './app'
import { check } from './axe'
import { encode } from './demo'
import { sentFile } from './household'
import { Media } from './media'

const media = new Media()
test.afterAll(() => media.remove())

let chapters: number[] = []
let album: number | undefined

const home = household(async ({ owner }) => {
  const tone = join(media.dir, 'tone.mp3')
  encode(tone, '-v error -f lavfi -i sine=r=8000:d=240'.split(' '))
  const audio = (name: string, ...tags: string[]) =>
    sentFile(media.remux(name, ['-i', tone, ...tags.flatMap((tag) => ['-metadata', tag])]))
  const book = ['The Quay', 'The Storm', 'The Return'].map((title, i) =>
    audio(`${i + 1}.mp3`, `title=${title}`, 'album=Salt', 'artist=Ana Ríos', 'genre=Hörbuch'),
  )
  const cover = () => sentFile(media.photo('cover.jpg', '2021:12:31 23:30:00'))
  chapters = await owner.send([...book, cover()], await owner.addFolder('Salt'))
  const tracks = ['Dawn', 'Noon', 'Dusk'].map(
    (title, i) => `TRACK 0${i + 1} AUDIO\nTITLE "${title}"\nINDEX 01 0${i}:00:00\n`,
  )
  const sheet = media.write('CDImage.cue', `FILE "CDImage.wav" WAVE\n${tracks.join('')}`)
  const road = [audio('Road.mp3', 'album=Road'), sentFile(sheet), cover()]
  album = (await owner.send(road, await owner.addFolder('Road')))[0]
  for (const id of [...chapters.slice(0, 3), album])
    await expect
      .poll(() => owner.file(id))
      .toMatchObject({ song: { disc: null }, work: { cover_url: expect.any(String) } })
})

const sound = (page: Page) =>
  page
    .locator('audio')
    .first()
    .evaluate(({ currentTime, paused, playbackRate }: HTMLAudioElement) => ({
      minute: Math.floor((currentTime + 1) / 60),
      paused,
      speed: playbackRate,
    }))

async function choose(page: Page, menu: RegExp, name: RegExp) {
  await button(page, menu).click()
  await page.getByRole('menuitemradio', { name }).click()
}

/** Sets the sleep timer, and goes to just before the end of a chapter. */
async function fallAsleep(page: Page, end: number) {
  await choose(page, /^Sleep timer/, /^End of/)
  await page.locator('audio').evaluate((audio: HTMLAudioElement, to) => {
    audio.currentTime = to
  }, end - 0.6)
  await expect(button(page, 'Sleep timer: Off')).toBeVisible()
}

test('a book resumes, keeps its speed and stops for sleep; an album in one file has its tracks and its cover', async ({
  page,
}) => {
  const { owner } = home()
  const now = () => expect.poll(() => sound(page))
  const present = page.locator('li[aria-current]')
  await owner.watch(chapters[0], 240)
  await owner.watch(chapters[1], 120)
  await owner.open(page, `/music/work/${(await owner.file(chapters[0])).work?.id}`)
  await expect(page.getByText('3 chapters · 12 min · 6 min left')).toBeVisible()
  await expect(button(page, 'Shuffle')).toHaveCount(0)
  await button(page, 'Resume').click()
  await now().toEqual({ minute: 2, paused: false, speed: 1 })
  await button(page, 'Pause').click()
  await button(page, 'Resume').click()
  await now().toEqual({ minute: 2, paused: false, speed: 1 })

  await owner.open(page, '/')
  const started = row(page, 'Continue watching')
  await expect(started.locator('img[src*="poster"]')).toHaveCount(1)
  await started.getByRole('link', { name: 'Salt · The Storm' }).click()
  await choose(page, /^Speed/, /1\.5/)
  await check(page, 'book')
  await fallAsleep(page, 240)
  await expect(present).toContainText('The Return')
  await now().toEqual({ minute: 0, paused: true, speed: 1.5 })
  await page.reload()
  await choose(page, /^Chapters/, /The Quay/)
  await now().toEqual({ minute: 0, paused: false, speed: 1.5 })

  await page.keyboard.press('Escape')
  await rail(page).getByRole('link', { name: 'Music' }).click()
  await page.getByRole('link', { name: 'Road' }).click()
  await button(page, /Dusk/).click()
  await now().toEqual({ minute: 2, paused: false, speed: 1 })
  await button(page, 'Play').click()
  await button(page, 'Next song').click()
  await now().toEqual({ minute: 1, paused: false, speed: 1 })
  await expect(row(page, 'Now playing').locator('img[src*="poster"]')).toBeVisible()
  await expect
    .poll(() => page.evaluate(() => navigator.mediaSession.metadata?.artwork[0]?.src))
    .toMatch(/^data:image\//)
  await page.getByRole('link', { name: 'Noon' }).click()
  await fallAsleep(page, 120)
  await expect(present).toContainText('Dusk')
  await now().toEqual({ minute: 2, paused: true, speed: 1 })
})
