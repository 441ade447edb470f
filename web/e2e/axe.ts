import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import axe from 'axe-core'
import { nextFrame } from './app'
import { pictures } from './screen'

/** With SCREENSHOTS=DIR, the tests save a picture of each screen, in three widths and both themes. */
export const SCREENSHOTS = process.env.SCREENSHOTS

/** Runs axe on what is on the screen, dark and light. */
export async function check(page: Page, name: string) {
  await expect(page.locator('main:not([aria-busy=true]) h1')).toBeAttached()
  const alwaysDark = await page.evaluate(
    () => !document.querySelector('#root main:not([data-cinema])'),
  )
  for (const colorScheme of alwaysDark ? (['dark'] as const) : (['dark', 'light'] as const)) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    // The themes differ only in their colours.
    const runOnly = colorScheme === 'light' ? ['color-contrast', 'link-in-text-block'] : undefined
    expect.soft(await axeFaults(page, runOnly), `${name}, ${colorScheme}`).toEqual([])
    if (SCREENSHOTS)
      await savePictures(page, join(SCREENSHOTS, `${name.replace(/\W+/g, '-')}-${colorScheme}`))
  }
}

/** Returns what axe finds on the screen, by all rules or only by the given ones. */
export async function axeFaults(page: Page, runOnly?: string[]): Promise<string[]> {
  // The CSP refuses a script tag.
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source)
  return page.evaluate(async (runOnly) => {
    const rules = { 'target-size': { enabled: runOnly === undefined } }
    const options = { runOnly, rules, resultTypes: ['violations' as const] }
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(options)
    return violations.flatMap(({ id, nodes }) =>
      nodes.map((one) => `${id}: ${one.html} ${one.failureSummary ?? ''}`),
    )
  }, runOnly)
}

async function savePictures(page: Page, name: string) {
  for (const [width, height] of [
    [390, 844],
    [1920, 1080],
    [1280, 800],
  ] as const) {
    await page.setViewportSize({ width, height })
    await nextFrame(page)
    await expect.poll(() => pictures(page)).toBe(true)
    await page.screenshot({ path: `${name}-${width}.png` })
  }
}
