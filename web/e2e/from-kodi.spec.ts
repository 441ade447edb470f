import { join } from 'node:path'
import { expect } from '@playwright/test'
import { button, household, test } from './app'
import { check } from './axe'
import { encode, SAMPLES } from './demo'
import { film, sentFile } from './household'
import { Media } from './media'

const media = new Media()
test.afterAll(() => media.remove())

const home = household(async ({ owner }) => {
  const nfo = '<episodedetails><title>Roots</title><playcount>1</playcount></episodedetails>'
  const logo = join(media.dir, 'clearlogo.png')
  const bar = 'color=orange:s=600x160,format=rgba,pad=800:310:100:76:black@0'
  encode(logo, `-v error -f lavfi -i ${bar} -frames:v 1`.split(' '))
  const files = [
    ...['S01E01', 'S01E02', 'S02E01'].map((number) => film(`Moss ${number}.mp4`)),
    sentFile(media.write('Moss S01E01.nfo', nfo)),
    sentFile(join(SAMPLES, 'Pictures/Dusk.jpg'), 'poster.jpg'),
    sentFile(logo),
  ]
  await owner.send(files, await owner.addFolder('Moss'))
  await expect
    .poll(() => owner.call('GET /api/works?kind=series'))
    .toMatchObject({ works: [{ poster_url: expect.stringContaining('poster') }] })
  await expect.poll(() => owner.call('GET /api/progress/from-nfo')).toEqual({ count: 1 })
})

test('a person takes over a watched mark, and the bot offers the next episode', async ({
  page,
}) => {
  const { owner, demo } = home()
  await owner.open(page, '/settings')
  await button(page, 'Take over 1 mark').focus()
  await check(page, 'watched marks')
  await page.keyboard.press('Enter')
  await expect(button(page, 'Done')).toBeFocused()

  const card = await demo.say('moss')
  expect(card).toMatchObject({ media: { kind: 'photo' } })
  expect(card.buttons?.flat().map(({ text }) => text)).toContain('✓ S1 E1 · Roots')
  expect(JSON.stringify(card)).toContain('▶ Play S1 E2')
  await demo.press(card, 'S2')
  await expect.poll(async () => JSON.stringify(await demo.again(card))).toContain('S2 E1')
})

test('the logo of a series stands for its title, on Home and on its page', async ({ page }) => {
  await home().owner.open(page, '/')
  const logo = (level: number) => page.getByRole('heading', { name: 'Moss', level }).locator('img')
  await expect(logo(2)).toBeVisible()
  await check(page, 'Home with a logo')
  await page.getByRole('link', { name: 'More info' }).click()
  await expect(logo(1)).toBeVisible()
  await expect(logo(1)).toHaveJSProperty('naturalWidth', 600)
  await check(page, 'series with a logo')
})
