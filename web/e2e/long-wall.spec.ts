import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import { nextCell } from '../src/features/library/core/sections'
import type { Schemas } from '../src/lib/api.gen'
import { LATIN, manyTitles, waysFrom } from '../src/testing/sections'
import { button, card, choose, forgiveFailedRequests, household, press, test } from './app'
import { check } from './axe'
import { film } from './household'
import { focusFault } from './television'

const all = manyTitles(LATIN, 'M')
let sections: Schemas['WorkSection'][] = []

const OPENED = [
  ['Ma 224', 1920],
  ['Na 69', 1280],
  ['Za 104', 1920],
] as const

const INSERT_FILES = `
import json, sqlite3, sys
with sqlite3.connect(sys.argv[1], timeout=30) as db:
    db.executemany("""INSERT INTO files (id, user_id, channel_message_id, file_name, name_key, name_sort,
        file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
        VALUES (?, ?, ?, ?, '', x'', 1400000000, 'video/mp4', 'video', 6000, 1920, 1080, 1, 1)""", json.load(sys.stdin))`

// The bot needs minutes for 3,000 films. So it gets only those that are opened, and the others have no post.
const home = household(async ({ owner, demo }) => {
  test.slow()
  const rows = all
    .filter((title) => !OPENED.some(([opened]) => opened === title))
    .map((title, i) => [i + 1, owner.me.id, 10_000 + i, `${title} (${1950 + (i % 70)}).mkv`])
  execFileSync('python3', ['-c', INSERT_FILES, join(demo.data, 'node-1/teleplay.db')], {
    input: JSON.stringify(rows),
  })
  for (const [title] of OPENED) await owner.post({ media: film(`${title} (2001).mkv`) })
  const list = () => owner.call<Schemas['WorkList']>('GET /api/works?kind=film&sections=1&limit=1')
  await expect.poll(async () => (await list()).total).toBe(all.length)
  sections = (await list()).sections ?? []
})
test.use({ hasTouch: true, contextOptions: { reducedMotion: 'reduce' } })
test.afterEach(({ faults }) => forgiveFailedRequests(faults))

const columnsOf = (cells: Locator) =>
  cells.evaluateAll((all) => new Set(all.map((one) => (one as HTMLElement).offsetLeft)).size)

function recordOffsets(page: Page) {
  const offsets = new Set<string>()
  page.on('request', (request) => {
    const offset = new URL(request.url()).searchParams.get('offset')
    if (offset !== null) offsets.add(offset)
  })
  return offsets
}

for (const [title, width] of OPENED)
  test(`a remote opens "${title}" of 3,000 films within 30 presses @long`, async ({ page }) => {
    await page.setViewportSize({ width, height: (width * 9) / 16 })
    const [place, offsets, pressed] = [all.indexOf(title), recordOffsets(page), [] as string[]]
    const remote = (...keys: string[]) => {
      pressed.push(...keys)
      return press(page, ...keys)
    }
    async function chooseAmong(cells: Schemas['WorkSection'][]) {
      await expect(button(page, cells[0]?.label ?? '')).toBeFocused()
      const columns = await columnsOf(page.locator('dialog [data-letters] button'))
      const index = cells.findIndex(({ offset, count }) => place < offset + count)
      const ways = waysFrom(0, (key, at) => nextCell(key, at, columns, cells.length))
      await remote(...(ways.get(index) ?? []), 'Enter')
      return cells[index]
    }

    const tv = width === 1920
    if (tv)
      await page.addInitScript(() =>
        localStorage.setItem('teleplay-preferences', '{"layout":"tv"}'),
      )
    await home().owner.open(page, '/films')
    await expect(card(page, 'Aa 1')).toBeFocused()
    await expect(page.getByRole('link', { name: 'Get posters' })).toHaveCount(tv ? 0 : 1)
    await remote('ArrowUp')
    if (await page.locator('a:focus').count()) await remote('ArrowRight')
    await remote('Enter')
    const section = await chooseAmong(sections)
    const from = (await chooseAmong(section?.parts ?? []))?.offset ?? 0
    await expect(card(page, all[from] ?? '')).toBeFocused()
    expect([1, 2]).toContain(offsets.size)

    const columns = await columnsOf(page.locator('li[data-index]'))
    const across = (place % columns) - (from % columns)
    const down = Math.floor(place / columns) - Math.floor(from / columns)
    await remote(...Array<string>(Math.abs(across)).fill(across < 0 ? 'ArrowLeft' : 'ArrowRight'))
    await remote(...Array<string>(down).fill('ArrowDown'))
    await expect(card(page, title)).toBeFocused()
    await remote('Enter')
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
    expect(pressed.length).toBeLessThanOrEqual(30)
    await page.goBack()
    await expect(card(page, title)).toBeFocused()
    await expect(card(page, title)).toBeInViewport()
    if (!tv) return
    for (let n = place % columns; n <= columns; n++) {
      await expect.poll(() => page.evaluate(focusFault)).toBe('')
      await press(page, 'ArrowRight')
    }
    await expect(page.getByRole('slider')).toBeFocused()
  })

test('the bar follows a finger and the arrows, and the scroll bar covers all films @long', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  const [bar, offsets] = [page.getByRole('slider'), recordOffsets(page)]
  await home().owner.open(page, '/films')
  await bar.getByText('S').tap()
  await expect(card(page, 'Sa 1')).toBeInViewport()
  await expect(card(page, 'Sa 1')).toBeFocused()
  expect([1, 2]).toContain(offsets.size)
  await press(page, 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowDown')
  await expect(bar).toHaveAttribute('aria-valuetext', 'T')
  await press(page, 'ArrowLeft')
  await expect(card(page, 'Ta 1')).toBeFocused()
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
  await expect(card(page, 'Za 104')).toBeInViewport()
  await expect(bar).toHaveAttribute('aria-valuetext', 'Z')
})

test('a long wall and its dialog pass axe, and lead to the look-ups @long', async ({ page }) => {
  test.slow()
  await home().owner.open(page, '/films')
  await page.getByRole('slider').focus()
  await check(page, 'long wall')
  await press(page, 'Enter')
  await check(page, 'letters')
  await button(page, 'M').click()
  await check(page, 'parts of a letter')
  await button(page, 'Back').click()
  await button(page, 'Cancel').click()
  await choose(page, /^Sort/, 'Year')
  await expect(page.getByRole('slider')).toHaveAttribute('aria-valuetext', '2019')
  await check(page, 'long wall by year')
  await page.getByRole('link', { name: 'Get posters' }).click()
  await expect(button(page, 'Set up look-ups')).toBeFocused()
})

test.describe('in Russian on a phone', () => {
  test.use({ locale: 'ru-RU', viewport: { width: 390, height: 844 } })

  test('no button runs under the bar, and all letters have one font @long', async ({ page }) => {
    const json = { genres: ['Драма'], years: [2001] }
    await page.route('**/api/works/filters?*', (route) => route.fulfill({ json }))
    await home().owner.open(page, '/films')
    await expect(button(page, 'Жанр')).toBeVisible()
    await expect(page.getByRole('slider')).toBeVisible()
    const bar = await page.getByRole('slider').boundingBox()
    const ends = await page
      .locator('[data-one-line] > *')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right))
    expect(Math.max(...ends)).toBeLessThanOrEqual(bar?.x ?? 0)

    await page.evaluate(() => document.fonts.ready)
    const tools = await page.context().newCDPSession(page)
    await tools.send('DOM.enable')
    await tools.send('CSS.enable')
    const { root } = await tools.send('DOM.getDocument')
    const title = await tools.send('DOM.querySelector', { nodeId: root.nodeId, selector: 'h1' })
    const { fonts } = await tools.send('CSS.getPlatformFontsForNode', title)
    expect(fonts).toMatchObject([{ isCustomFont: true, glyphCount: 'Фильмы'.length }])
    await check(page, 'long wall in Russian')
  })
})
