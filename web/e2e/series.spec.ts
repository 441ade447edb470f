import { expect, type Page } from '@playwright/test'
import { button, household, press, row, test, toasts } from './app'
import { check } from './axe'
import { sentFile } from './household'
import { Media } from './media'
import { leave, plays } from './screen'

const media = new Media()
let episodes: number[]

const home = household(
  async ({ owner }) => {
    const first = media.episode('Harbour - S01E01 - The Ferry.mkv')
    // Only the AC-3 track is left, which Chromium cannot decode.
    const withDolby = ['-i', first, '-map', '0:v', '-map', '0:a:2']
    const files = [
      first,
      media.remux('Harbour - S01E02 - A Long Night at the Old Lighthouse.mkv', withDolby),
      media.episode('Harbour - S02E01 - Spring.mp4'),
    ]
    episodes = await owner.send(
      files.map((file) => sentFile(file)),
      await owner.addFolder('Harbour'),
    )
  },
  { ffmpeg: true },
)
test.afterAll(() => media.remove())
test.afterEach(({ page }) => leave(page))

/** Opens an episode at its start, and waits until it plays. */
async function play(page: Page, episode: number) {
  await home().owner.open(page, `/watch/${episodes[episode - 1]}?t=0`)
  const film = page.locator('video')
  await expect(film).toHaveAttribute('data-step', /./)
  await film.evaluate((film: HTMLVideoElement) => film.play())
}

/** Checks that the film has jumped to the end of its intro, and plays on from there. */
async function arrives(page: Page) {
  await plays(page, 29.5)
  const from = await page
    .locator('video')
    .evaluate(({ played }: HTMLVideoElement) => played.start(played.length - 1))
  expect(from).toBeCloseTo(30, 0)
}

test('OK skips the intro, also of a converted episode, and the credits lead to the next one', async ({
  page,
  faults,
}) => {
  await home().owner.call('PATCH /api/playback-settings', { autoplay: false })
  await play(page, 1)
  await expect(button(page, 'Skip intro')).toBeFocused()
  await press(page, 'Space')
  await check(page, 'skip intro')
  await press(page, 'Space', 'Enter')
  await arrives(page)
  await expect(button(page, 'Pause')).toBeFocused()

  await page.locator('video').evaluate((film: HTMLVideoElement) => (film.currentTime = 330))
  await expect(button(row(page, 'Next episode'), 'Play now')).toBeFocused()
  await press(page, 'Space')
  await check(page, 'credits')
  await press(page, 'Enter')
  await expect(page.locator('video')).toHaveAttribute('data-step', 'sound')
  await plays(page, -0.5)
  await expect(button(page, 'Skip intro')).toBeFocused()
  await press(page, 'Enter')
  await arrives(page)

  await press(page, 'Space')
  await button(page, 'Episodes').click()
  await expect(page.getByRole('button', { name: /^S1 E2/ })).toBeFocused()
  await check(page, 'episodes')
  await press(page, 'ArrowUp', 'Enter')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Harbour · S1 E1')
  // A fragment that is on its way when the converted episode is left can get an error.
  faults.splice(0, Infinity, ...faults.filter((one) => !/status of 503 .*\.m4s/.test(one)))
})

test('a person chooses to skip intros, and is asked after three episodes @long', async ({
  page,
}) => {
  await home().owner.open(page, '/settings#playback')
  for (const name of ['Autoplay the next episode', 'Skip intros automatically'])
    await button(page.getByRole('group', { name }), 'On').click()
  await expect
    .poll(() => home().owner.call('GET /api/playback-settings'))
    .toMatchObject({ autoplay: true, skip_intros: true })
  await check(page, 'playback settings')
  await home().owner.send(
    [sentFile(media.remux('Harbour - S02E02 - Fog.mkv', ['-i', media.episode('fog.mkv')]))],
    (await home().owner.file(episodes[0])).folder_id ?? 0,
  )
  await home().owner.call('POST /api/files/batch-mark', { ids: episodes, watched: false })

  await play(page, 1)
  await expect(toasts(page)).toContainText('Skipped the intro.')
  for (const id of episodes) {
    await expect(page).toHaveURL(new RegExp(`/watch/${id}`))
    await arrives(page)
    const to = id === episodes[2] ? 358 : 330
    await page
      .locator('video')
      .evaluate((film: HTMLVideoElement, to) => (film.currentTime = to), to)
  }
  await expect(button(row(page, 'Still watching?'), 'Keep watching')).toBeFocused()
  await check(page, 'still watching')
})
