import { expect } from '@playwright/test'
import { button, test, titles } from './app'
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
  await node.owner.open(page, '/settings')
  await button(page, 'Back up now').click()
  await expect(page.getByText(/^Last backup: /)).toBeVisible()
  await button(page, 'Show key').click()
  await expect(page.getByText(/^(\w{5}-){7}\w{5}$/)).toBeVisible()
})

test('the bot is lost: with a new one the library is the same, and the app asks to start it', async ({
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
