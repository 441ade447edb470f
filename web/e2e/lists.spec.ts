import { expect, type Page } from '@playwright/test'
import {
  button,
  card,
  command,
  forgiveFailedRequests,
  heading,
  household,
  press,
  rail,
  row,
  test,
  titles,
  toasts,
} from './app'
import { check } from './axe'
import { film, sentFile } from './household'
import { Media } from './media'
import { plays } from './screen'

const media = new Media()
test.afterAll(() => media.remove())

let playlist: number | undefined

const home = household(async ({ owner }) => {
  const films = ['Harbour (2019).mp4', 'Salt Road (2021).mp4'].map((name) =>
    sentFile(media.episode(name)),
  )
  const ids = await owner.send([...films, film('Tides S01E01.mkv'), film('Tides S01E02.mkv')])
  const songs = ['Dawn', 'Noon'].map((title) =>
    sentFile(media.song(`${title}.flac`, 60, { title, album: 'Road', artist: 'Ana Ríos' })),
  )
  const text = '\uFEFF#EXTM3U\r\nNoon.flac\r\nLost.mp3\r\n.\\Dawn.flac\r\n'
  ids.push(
    ...(await owner.send(
      [...songs, sentFile(media.write('Trip.m3u', text))],
      await owner.addFolder('Road'),
    )),
  )
  playlist = ids.pop()
  for (const id of ids) await expect.poll(async () => (await owner.file(id)).work).toBeTruthy()
})

const entries = (page: Page) => page.getByRole('list', { name: 'Entries' }).locator('bdi')

test('films wait in Watch later and play in its order; an .m3u plays and becomes a list', async ({
  page,
  faults,
}) => {
  const { owner } = home()
  const go = (name: string) => rail(page).getByRole('link', { name }).click()
  await owner.open(page, '/films')
  await expect(titles(page)).toHaveCount(2)
  await press(page, 'Control+a')
  await button(page, 'Add to list…').click()
  await expect(button(page, /^Watch later/)).toBeFocused()
  await check(page, 'add to a list')
  await press(page, 'Enter')
  await expect(toasts(page)).toContainText('Added 2 items to “Watch later”.')
  await go('Home')
  await command(page, card(page, 'Tides'), 'Add to favourites')
  await expect(titles(row(page, 'Favourites'))).toHaveText(['Tides'])
  await row(page, 'Watch later')
    .getByRole('link', { name: /Watch later/ })
    .click()

  await expect(entries(page)).toHaveText(['Harbour', 'Salt Road'])
  await button(page, 'Move Harbour').focus()
  await press(page, 'Enter', 'ArrowDown')
  await check(page, 'a list')
  const moved = page.waitForResponse(/\/items$/)
  await press(page, 'Enter')
  await moved
  await expect(button(page, 'Move Harbour')).toBeFocused()
  await button(page, 'Play').click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Salt Road')
  await plays(page, 0)
  await page.locator('video').evaluate((video: HTMLVideoElement) => (video.currentTime = 340))
  await button(row(page, 'Next in the list'), 'Play now').click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Harbour')
  await page.goBack()
  await expect(entries(page)).toHaveText(['Harbour'])

  await owner.open(page, `/watch/${playlist}`)
  await expect(entries(page)).toHaveText([/Noon/, /Lost/, /Dawn/])
  await button(page, /Dawn/).click()
  await expect(row(page, 'Now playing')).toContainText('Dawn')
  await check(page, 'a playlist file')
  await button(page, 'Save as list').click()
  await button(page, 'Create').click()
  await button(page, 'Move Noon').dragTo(button(page, 'Move Dawn'))
  await expect(entries(page)).toHaveText(['Dawn', 'Noon'])
  await button(page, 'Keep at home').click()
  await expect(button(page, /^Stop keeping/)).toBeVisible()
  await button(page, 'Actions for Trip').click()
  await page.getByRole('menuitem', { name: 'Rename list' }).click()
  await page.getByRole('textbox', { name: 'Name' }).fill('Journey')
  await press(page, 'Enter')
  await expect(heading(page, 'Journey')).toBeVisible()

  await go('Favourites')
  await expect(titles(row(page, 'Series and albums'))).toHaveText(['Tides'])
  await check(page, 'favourites')
  await go('Lists')
  await check(page, 'lists')
  await page.getByRole('link', { name: /^Journey/ }).click()
  await expect(heading(page, 'Journey')).toBeVisible()
  await page.goBack()
  await expect(page.getByRole('link', { name: /^Journey/ })).toBeFocused()
  await press(page, 'Enter')
  await button(page, 'Actions for Journey').click()
  await page.getByRole('menuitem', { name: 'Delete list' }).click()
  await button(page, 'Delete list').click()
  await expect(page.getByRole('list', { name: 'Lists' }).getByRole('link')).toHaveCount(2)
  // The event of the deletion may let the page ask for its list once more.
  forgiveFailedRequests(faults)
})
