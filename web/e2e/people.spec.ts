import { expect } from '@playwright/test'
import { button, card, heading, row, test, titles } from './app'
import { check } from './axe'
import { Demo } from './demo'

let demo: Demo
test.beforeAll(async () => {
  demo = await Demo.start(1, [])
})
test.afterAll(() => demo.stop())

test('a film of the demo leads to its collection and to the works of its people @long', async ({
  page,
}) => {
  await page.goto(demo.ready.login_url)
  await button(page, /^Log in as/).click()
  await page.getByRole('link', { name: 'Films', exact: true }).first().click()
  await card(page, 'The Last Lighthouse').first().click()
  await expect(titles(row(page, 'Night Stories'))).toHaveCount(3)
  await expect(titles(row(page, 'More like this')).first()).toHaveText('Slow Orbit')
  await check(page, 'film with people')
  await titles(row(page, 'Night Stories')).first().press('ArrowUp')
  await expect(row(page, 'Night Stories').getByText('See all')).toBeFocused()

  await page.getByRole('link', { name: 'Play', exact: true }).focus()
  await page.keyboard.press('ArrowDown')
  await expect(row(page, 'Cast and crew').locator(':focus')).toBeVisible()
  await page.getByRole('link', { name: 'Sample Actor B' }).press('Enter')
  await expect(heading(page, 'Sample Actor B')).toBeVisible()
  await expect(titles(page)).toHaveCount(4)
  await check(page, 'person')
  await page.goBack()
  await expect(page.getByRole('link', { name: 'Sample Actor B' })).toBeFocused()
  await page.goForward()

  await card(page, 'Northern Waters').click()
  await row(page, 'Cast and crew').scrollIntoViewIfNeeded()
  await check(page, 'series with people')
})
