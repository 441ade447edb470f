import { expect } from '@playwright/test'
import { button, test, titles } from './app'
import { check } from './axe'
import { film } from './household'
import { LoneNode } from './lone-node'
import { Media } from './media'

const media = new Media()
const node = new LoneNode(media.dir)
test.beforeAll(async () => {
  await node.start()
  await node.owner.send([film('Lake.mp4', 3)])
})
test.afterAll(async () => {
  await node.stop()
  media.remove()
})

test('backup, restore, move: the settings show the last backup and the recovery key', async ({
  page,
}) => {
  await node.owner.open(page, '/settings#backup')
  await button(page, 'Back up now').click()
  await expect(page.getByText(/^Last backup: /)).toBeVisible()
  await button(page, 'Show key').click()
  await expect(page.getByText(/^(\w{5}-){7}\w{5}$/)).toBeVisible()
})

test('the recovery key changes only when the administrator has kept the new one', async ({
  page,
}) => {
  const anyKey = /^(\w{5}-){7}\w{5}$/
  const dialog = page.getByRole('dialog')
  await node.owner.open(page, '/settings#backup')
  await button(page, 'Show key').click()
  const old = await page.getByText(anyKey).innerText()
  await button(page, 'Change key').click()
  await expect(dialog.getByText(/TELEGRAM_BOT_TOKEN, JWT_SECRET/)).toBeVisible()
  await check(page, 'change the recovery key')
  await button(page, 'Cancel').click()
  await expect(dialog).toHaveCount(0) // it shows a second key
  await expect(page.getByText(anyKey)).toHaveText(old)

  await button(page, 'Change key').click()
  const next = await dialog.getByText(anyKey).innerText()
  expect(next).not.toBe(old)
  await button(page, 'I have kept it').click()
  await expect(page.getByText(/^The key is changed/)).toBeVisible()
  await expect(dialog).toHaveCount(0)
  await expect(page.getByText(anyKey)).toHaveText(next)
  await check(page, 'the recovery key is changed')

  await page.route('**/api/admin/backup', async (route) => {
    const state = (await (await route.fetch()).json()) as object
    await route.fulfill({ json: { ...state, changing_key: true } })
  })
  await page.reload()
  await expect(button(page, 'Change key')).toBeDisabled()
  await button(page, 'Change key').press('Enter')
  await expect(dialog).toHaveCount(0)
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('the bot is lost: with a new one the library is the same, and the app asks to start it @long', async ({
  page,
}) => {
  const writeToBot = await node.changeBot()
  await node.owner.open(page, '/library')
  await expect(titles(page)).toHaveText(['Lake'])
  const notice = page.getByText(/^The library has a new bot/)
  await expect(notice).toBeVisible()
  await writeToBot()
  await expect(notice).toHaveCount(0)
})
