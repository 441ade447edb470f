import { expect, request } from '@playwright/test'
import { button, forgiveFailedRequests, heading, household, press, test } from './app'
import { check } from './axe'
import { note } from './household'

const home = household()

test('the keyboard creates a password for a child in "Connect a device", and it opens /dav/', async ({
  page,
  faults,
}) => {
  const { owner, demo } = home()
  const cartoons = await owner.addFolder('Cartoons')
  await owner.send([note('Little Fox.txt')], cartoons)
  await owner.addFolder('Horror')
  await owner.call('POST /api/profiles', { name: 'Mia', folder_ids: [cartoons] })
  await owner.open(page, '/settings')
  await expect(heading(page, 'Who is watching?')).toBeVisible()
  await press(page, 'Enter')
  await button(page, 'Not now').click()

  await button(page, 'Connect a device').press('Enter')
  await button(page, 'Kodi').press('Enter')
  const dialog = page.getByRole('dialog', { name: 'Kodi' })
  await expect(button(dialog, 'Mia')).toBeVisible()
  await press(page, 'ArrowRight', 'Enter', 'Tab', 'Tab')
  await expect(button(dialog, 'Create an app password')).toBeFocused()
  await press(page, 'Enter')
  await expect(button(dialog, 'Copy the password')).toBeFocused()
  await press(page, 'Enter')
  await expect(dialog).toContainText('Copied.')
  await check(page, 'connect a device')
  const address = await dialog.getByText(/\/dav\/$/).innerText()
  const password = await dialog.getByText(/^([a-z]{4}-){3}[a-z]{4}$/).innerText()
  await press(page, 'Escape')
  await expect(button(page, 'Kodi')).toBeFocused()
  expect(address).toBe(`${demo.ready.url}/dav/`)

  const kodi = await request.newContext({ httpCredentials: { username: 'any', password } })
  async function list(path: string) {
    const answer = await kodi.fetch(address + path, { method: 'PROPFIND', headers: { Depth: '1' } })
    expect(answer.status()).toBe(207)
    return answer.text()
  }
  const top = await list('')
  expect(top).toContain('/dav/Cartoons/')
  expect(top).not.toContain('Horror')
  expect(await list('Cartoons/')).toContain('Little%20Fox.txt')
  await kodi.dispose()

  await button(page, 'Stremio').click()
  await button(page, 'Mia').click()
  await button(page, 'Create the address').click()
  const install = await page.getByRole('link', { name: 'Install' }).getAttribute('href')
  await check(page, 'connect Stremio')
  const addOn = await page.getByText(/\/manifest\.json$/).innerText()
  expect(install).toBe(`stremio:///addons?addon=${encodeURIComponent(addOn)}`)
  expect(await (await page.request.get(addOn)).json()).toMatchObject({ name: 'TelePlay' })
  await press(page, 'Escape')

  await button(page, 'Apple TV').click()
  await expect(page.getByRole('alert')).toContainText('on the Server page')
  await press(page, 'Escape')
  forgiveFailedRequests(faults)

  await page.getByRole('link', { name: 'Account' }).click()
  const passwords = page.getByRole('region', { name: 'App passwords' })
  await expect(passwords).toContainText('Only watching · Profile Mia')
  await expect(passwords).toContainText('Only films and series in Stremio · Profile Mia')
})
