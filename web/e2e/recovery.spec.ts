import { basename } from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { Demo, Films } from './demo'
import { printTime } from './limits'
import { plays, seeksExactly, video } from './screen'

let demo: Demo
let title: string
let film: object
const films = new Films()

test.beforeAll(async () => {
  const file = films.heavy()
  title = basename(file, '.mp4')
  demo = await Demo.start()
  film = films.describe(file)
  await demo.send({ media: film })
})

test.beforeEach(({ page }) => seeksExactly(page))
test.afterAll(async () => {
  await demo.stop()
  films.remove()
})

async function logIn(page: Page) {
  const answer = await demo.say('/web')
  await page.goto(answer.buttons?.[0]?.[0]?.url ?? '')
  await page.getByRole('button', { name: /log in as/i }).click()
  await page.getByRole('link', { name: 'Library', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'Library' })).toBeVisible()
  await expect(page.getByRole('link', { name: title })).toBeVisible()
}

/** Seconds at a part of the film. */
const at = async (page: Page, part: number) => ((await video(page))?.length ?? 0) * part

/**
 * The place that the server knows of the film; 0 while the page has no valid cookie. A film plays
 * on with its ticket, so the page may renew the cookie only when it reports the place.
 */
async function saved(page: Page): Promise<number> {
  const answer = await page.request.get(`${demo.ready.url}/api/files?folder_id=0`)
  if (answer.status() === 401) return 0
  await expect(answer).toBeOK()
  const { files } = (await answer.json()) as { files: { file_name: string; last_pos: number }[] }
  return files.find((file) => file.file_name.startsWith(title))?.last_pos ?? 0
}

test('the node is killed under a film, and started again: the film plays on @long', async ({
  page,
}) => {
  await logIn(page)
  await page.getByRole('link', { name: title }).click()
  await plays(page)
  const place = await at(page, 0.8)

  await demo.kill()
  await page.keyboard.press('8')
  await expect(page.getByText(/^Can’t reach TelePlay\. Your film/)).toBeVisible()
  expect(Number(await page.getByRole('slider', { name: 'Seek' }).inputValue())).toBeCloseTo(
    place,
    0,
  )
  // Once the controls are back that were out of the way.
  await expect(page.getByRole('group', { name: 'Player controls' })).toBeInViewport()
  await page.screenshot({ path: test.info().outputPath('away.png'), animations: 'disabled' })

  await demo.run()
  await expect.poll(async () => (await video(page))?.time).toBeGreaterThan(place)
  await plays(page, place - 1)
  await expect(page.getByText(/Can’t reach TelePlay/)).toHaveCount(0)

  await page.goBack()
  await expect(page.getByRole('link', { name: title })).toBeFocused()
  await expect.poll(() => saved(page)).toBeGreaterThan(place - 2)
})

test('the login ends before a seek: the film plays on, from there @long', async ({
  page: first,
  context,
}) => {
  await logIn(first)
  const film = (await first.getByRole('link', { name: title }).getAttribute('href')) ?? ''
  const page = await context.newPage()
  await seeksExactly(page)
  // A look of the test at the page counts as a touch of it: none before the film has started.
  const started = page.waitForResponse(/\/api\/stream\//)
  await page.goto(demo.ready.url + film, { waitUntil: 'commit' })
  await started
  const refused: number[] = []
  page.on('response', (r) => {
    if (r.url().includes('/api/stream/') && r.status() === 401) refused.push(r.status())
  })

  // Nobody has touched this page, so the browser wants a press.
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  await page.keyboard.press('0')
  await page.keyboard.press('k')
  await plays(page)
  const place = await at(page, 0.5)

  await context.clearCookies({ name: 'tp' })
  await page.keyboard.press('5')
  await expect.poll(async () => (await video(page))?.time).toBeGreaterThan(place)
  await plays(page, place - 1)
  expect(refused.length).toBeGreaterThan(0)

  await page.keyboard.press('k')
  await expect.poll(() => saved(page)).toBeGreaterThan(place - 1)
})

test('a film whose post was deleted in Telegram: the player says so @bench @long', async ({
  page,
}) => {
  await demo.send({ media: { ...film, file_name: 'Deleted.mp4' } })
  await logIn(page)
  const card = page.getByRole('link', { name: 'Deleted' })
  await expect(card).toBeVisible()
  // The node has the beginning in its cache, for everybody who opens the film.
  await demo.deletePost()
  const pressed = performance.now()
  await card.click()
  await expect(
    page.getByRole('heading', { name: 'The stored copy of this file is gone' }),
  ).toBeVisible()
  printTime('from the press to the message that a film is gone', performance.now() - pressed)
})
