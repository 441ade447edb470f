import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, type Page } from '@playwright/test'
import type { Schemas } from '../src/lib/api.gen'
import {
  button,
  card,
  command,
  forgiveFailedRequests,
  household,
  press,
  row,
  test,
  tile,
  titles,
  toasts,
} from './app'
import { check } from './axe'
import { Films } from './demo'
import { film, type Person } from './household'
import { HAS_OLD_BROWSER, OldBrowser } from './old-browser'
import { plays } from './screen'
import { Site } from './site'

const MB = 1024 * 1024
const badge = (page: Page, title: string, name: string | RegExp) =>
  tile(page, title).getByRole('img', { name, exact: true })
const keepsOf = (person: Person) => person.call<Schemas['KeepList']>('GET /api/keeps')

test.describe('the screens', () => {
  let films: number
  const home = household(async ({ owner }) => {
    films = await owner.addFolder('Films')
    await owner.send([film('Lake.mp4', 1), film('Dunes.mp4', 1)], films)
    await owner.send([film('Harbour.mp4', 6), film('Epic.mp4', 100)])
    await owner.call(`PUT /api/folders/${films}/shares`, {
      shares: [{ user_id: null, can_add: false }],
    })
  })
  test.afterEach(async () => {
    const { owner } = home()
    for (const { id } of (await keepsOf(owner)).keeps) await owner.call(`DELETE /api/keeps/${id}`)
    await owner.call('PUT /api/keeps/limit', { bytes: 0 })
  })

  test('a film is kept from its menu, shows its progress and a badge, and is found by the filter', async ({
    page,
  }) => {
    const { owner, demo } = home()
    await owner.open(page, '/library')
    // The first downloads end after seconds, and give the estimate. The whole film would take 84 s.
    await demo.control('/network', { default: { downlink: 1_000_000 } }, 'PATCH')
    await command(page, card(page, 'Harbour'), 'Keep at home')
    await expect(toasts(page)).toContainText('Keeping “Harbour” at home (80 MB).')
    await expect(badge(page, 'Harbour', /^Being fetched \d+ %$/)).toBeVisible()
    await expect(tile(page, 'Harbour')).toContainText(/Ready in \d/)
    await check(page, 'film being fetched')
    await demo.control('/network', { default: { downlink: null } }, 'PATCH')
    await expect(badge(page, 'Harbour', 'Kept at home')).toBeVisible()
    await check(page, 'kept film')

    await button(page, 'Filter').click()
    await button(page, 'At home').click()
    await expect(titles(page)).toHaveText(['Harbour'])
    await page.reload()
    await expect(titles(page)).toHaveText(['Harbour'])
    await check(page, 'filter at home')

    await command(page, card(page, 'Harbour'), 'Stop keeping')
    await expect(toasts(page)).toContainText('Stopped keeping “Harbour”.')
    expect((await keepsOf(owner)).keeps).toEqual([])
    await button(toasts(page), 'Undo').click()
    await expect(badge(page, 'Harbour', 'Kept at home')).toBeVisible()

    await owner.open(page, '/settings/server#details')
    await expect(page.getByRole('article')).toContainText(/Filled ahead.*Kept at home80 MB/)
    await check(page, 'server with kept files')
  })

  test('the limit, a refusal with its figures, and the list with what others keep by arrow keys @long', async ({
    page,
    faults,
  }) => {
    const [owner, member] = [home().owner, await home().member()]
    await member.call('POST /api/keeps', { folder_id: films })
    await owner.open(page, '/settings/at-home')
    const rows = row(page, 'Kept at home').getByRole('listitem')
    await expect(rows).toHaveText([/^Filmsfor \S.* · 2 files · 27 MB · Kept at home/])

    await expect(page.getByRole('link', { name: 'At home', exact: true })).toBeFocused()
    await press(page, 'ArrowDown', 'ArrowRight')
    await expect(button(page, 'Change limit')).toBeFocused()
    await press(page, 'Enter')
    await page.keyboard.type('0,5gb')
    await check(page, 'limit for kept files')
    await press(page, 'Enter')
    await expect(row(page, 'Room at home')).toContainText(/of 512 MB used.*set by an administrator/)
    await expect(button(page, 'Change limit')).toBeFocused()
    await check(page, 'what is kept')

    await owner.open(page, '/library')
    await command(page, card(page, 'Epic'), 'Keep at home')
    await expect(page.getByRole('dialog')).toContainText(/“Epic” does not fit.*1\.3 GB.*512 MB/)
    await check(page, 'no room')
    await press(page, 'ArrowRight', 'Enter')
    await expect(rows).toHaveCount(1)
    await button(page, 'Change limit').focus()
    await press(page, 'ArrowDown')
    await expect(button(page, 'Stop keeping Films')).toBeFocused()
    await press(page, 'Enter', 'ArrowRight', 'Enter')
    await expect(page.getByText('Nothing is kept yet')).toBeVisible()
    expect((await keepsOf(member)).keeps).toEqual([])
    await check(page, 'nothing is kept')

    await page.goto('about:blank') // the same address would reload the owner's entry of the history
    await member.open(page, '/settings/at-home')
    await expect(row(page, 'Room at home')).toContainText('512 MB')
    await expect(button(page, 'Change limit')).toHaveCount(0)
    forgiveFailedRequests(faults)
  })

  test('one season of a series is kept @long', async ({ page }) => {
    const { owner } = home()
    await owner.send(['S01E01', 'S01E02', 'S02E01'].map((code) => film(`Pier.${code}.mp4`, 1)))
    const [series] = await owner.call<Schemas['Series'][]>('GET /api/series')
    await owner.open(page, `/series/${series?.key ?? ''}?season=1`)
    await button(page, 'Keep at home').click()
    await page.getByRole('menuitem', { name: 'Keep season 1 at home' }).click()
    await expect(page.getByText('Season 1 · Kept at home')).toBeVisible()
    await expect(page.getByRole('img', { name: 'Kept at home' })).toHaveCount(2)
    await check(page, 'kept season')
  })

  test('Chromium 77 keeps a folder and changes the limit @long', async () => {
    test.skip(!HAS_OLD_BROWSER, 'Chromium 77 needs Linux on x86-64')
    const { owner, demo } = home()
    const tv = await OldBrowser.start()
    const shows = (text: string) => expect.poll(() => tv.text()).toContain(text)
    const hasFocus = (name: string) => expect.poll(() => tv.focused()).toContain(name)
    const picture = (name: string) => tv.screenshot(test.info().outputPath(`${name}.png`))
    try {
      await tv.goto(await owner.loginLink())
      await hasFocus('Log in as')
      await tv.press('Enter')
      await shows('Recently added')
      await owner.call('POST /api/keeps', { folder_id: films })
      await tv.goto(`${demo.ready.url}/folder/${films}`)
      await shows('27 MB · Kept at home')
      await picture('folder')
      await tv.goto(`${demo.ready.url}/settings/at-home`)
      await shows('for you')
      await tv.press('ArrowDown', 'ArrowRight')
      await picture('list')
      await hasFocus('Change limit')
      await tv.press('Enter')
      await tv.type('700 mb')
      await tv.press('Enter')
      await shows('of 700 MB used')
      expect(tv.faults).toEqual([])
    } finally {
      await tv.stop()
    }
  })
})

// The smallest caches have 64 MB, so ten times both of them are 1.3 GB.
// cmd/teleplay/tests has a short variant without a browser.
test('a kept season plays without Telegram after ten caches’ worth of other films and a restart of all nodes @long', async ({
  page,
  faults,
}) => {
  const CACHE = 64 * MB
  const made = new Films()
  const site = await Site.start({ CACHE_MEMORY: `${CACHE}`, CACHE_DISK_SIZE: `${CACHE}` })
  try {
    const { owner } = site.leader
    const [path = ''] = made.daybreak()
    const names = ['S01E01', 'S01E02', 'S01E03', 'S02E01'].map((code) => `Harbour.${code}.mp4`)
    const episodes = await owner.send(
      names.map((file_name) => ({ ...made.describe(path), file_name })),
    )
    const [series] = await owner.call<Schemas['Series'][]>('GET /api/series')
    const address = `/series/${series?.key ?? ''}?season=1`
    const stream = async (url: string | undefined, id: number | undefined) => {
      const { ticket } = await owner.call<Schemas['Ticket']>(`POST /api/files/${id}/ticket`)
      const answer = await fetch(`${url}/api/stream/${id}?ticket=${ticket}`)
      expect(answer.status).toBe(200)
      return answer
    }

    await test.step('keep the first season', async () => {
      await owner.open(page, address)
      await button(page, 'Keep at home').click()
      await page.getByRole('menuitem', { name: 'Keep season 1 at home' }).click()
      await expect(page.getByText('Season 1 · Kept at home')).toBeVisible()
      await expect(page.getByRole('img', { name: 'Kept at home' })).toHaveCount(3)
      await page.goto('about:blank')
    })

    await test.step('read ten times what the disk caches hold', async () => {
      const size = CACHE * site.urls.length
      const others = await owner.send(
        Array.from({ length: 10 }, (_, i) => ({
          ...film(`Other ${i}.mp4`),
          source: { seed: i + 1, size },
        })),
      )
      for (const [i, id] of others.entries())
        await (await stream(site.urls[i % 2], id)).body?.pipeTo(new WritableStream())
      const { nodes } = await owner.call<Schemas['Status']>('GET /api/admin/status')
      expect(nodes).toHaveLength(2)
      for (const { disk } of nodes) expect(disk?.bytes).toBeGreaterThan(CACHE / 2)
    })

    await site.setTelegram(false)
    await site.restart()

    await test.step('only the kept season is at home', async () => {
      const atHome = async () =>
        (
          await owner.call<Schemas['FileList']>(
            'GET /api/files?at_home=1&search=Harbour&sort=name&order=asc',
          )
        ).files
      await expect
        .poll(async () => (await atHome()).map((file) => file.file_name))
        .toEqual(names.slice(0, 3))
    })

    await test.step('each episode plays, seeks and leads to the next', async () => {
      await owner.open(page, address)
      await page.getByRole('link', { name: 'Play S1 E1' }).click()
      for (const id of episodes.slice(0, 3)) {
        await expect(page).toHaveURL(new RegExp(`/watch/${id}\\b`))
        await plays(page)
        await press(page, '3')
        await plays(page, 36)
        if (id !== episodes[2]) await press(page, 'n')
      }
      await page.goto('about:blank')
    })

    await test.step('both nodes have every byte', async () => {
      const hash = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex')
      for (const url of site.urls)
        for (const id of episodes.slice(0, 3)) {
          const bytes = new Uint8Array(await (await stream(url, id)).arrayBuffer())
          expect(hash(bytes)).toBe(hash(readFileSync(path)))
        }
    })
    // Pictures that were not loaded before cannot come without Telegram.
    forgiveFailedRequests(faults)
  } finally {
    await site.stop()
    made.remove()
  }
})
