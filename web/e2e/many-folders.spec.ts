import { expect } from '@playwright/test'
import { card, heading, household, press, test, tile } from './app'

const COUNT = 330
let [films, attic] = [0, 0]

const home = household(async ({ owner }) => {
  films = await owner.addFolder('Cinema')
  for (let i = 1; i < COUNT; i++)
    await owner.addFolder(`${i === 1 ? 'Kite' : i < 170 ? 'Apple' : 'Tide'} ${i}`, films)
  await owner.addFolder('Zebra', films)
  attic = await owner.addFolder('Attic', await owner.addFolder('House'))
})

test('hundreds of folders are read in pages, found by typing, and moved at once', async ({
  page,
}) => {
  const { owner } = home()
  const offsets = new Set<string | null>()
  page.on('request', (request) => {
    const query = new URL(request.url()).searchParams
    if (query.get('parent_id') === String(films)) offsets.add(query.get('offset'))
  })
  await owner.open(page, `/folder/${films}`)
  await expect(card(page, 'Apple 2')).toBeFocused()
  await expect(page.getByText(`${COUNT} items`)).toBeVisible()
  expect([...offsets]).toEqual(['0'])

  await press(page, 'End')
  await expect(card(page, 'Zebra')).toBeFocused()
  await press(page, 'Enter')
  await expect(heading(page, 'Zebra')).toBeVisible()
  await expect(page.getByRole('navigation', { name: 'Breadcrumb' })).toContainText('Cinema')
  await expect(page.getByRole('navigation', { name: 'Folders' })).toContainText(
    `Zebra${COUNT - 41} more`,
  )
  await page.goBack()
  await expect(card(page, 'Zebra')).toBeFocused()
  await page.keyboard.type('K')
  await expect(tile(page, 'Kite 1')).toBeInViewport()

  await page.reload()
  await expect(page.locator('li[data-index] a:focus')).toBeVisible()
  await press(page, 'Control+a')
  await expect(page.getByText(`${COUNT} selected`).first()).toBeVisible()
  await press(page, 'm')
  await page.getByRole('textbox', { name: 'Find a folder' }).fill('attic')
  await press(page, 'Enter')
  await expect
    .poll(() => owner.call(`GET /api/folders/${attic}?per_page=1`))
    .toMatchObject({ folder_count: COUNT })
})
