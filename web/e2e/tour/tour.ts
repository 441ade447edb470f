import { expect, type Locator, type Page, type Request } from '@playwright/test'
import { go, nextFrame } from '../app'
import type { Words } from './words'

/** Leads through the app in any language, and calls `inspect` at each stop. */
export class Tour {
  private readonly pending = new Set<Request>()
  private place = ''

  constructor(
    readonly page: Page,
    private readonly words: Words,
    private readonly inspect: (stop: string) => Promise<void>,
  ) {
    page.on('request', (request) => {
      const staysOpen = /events|code\/verify|stream/.test(request.url())
      if (/fetch|script/.test(request.resourceType()) && !staysOpen) this.pending.add(request)
    })
    page.on('response', (response) => this.pending.delete(response.request()))
    page.on('requestfailed', (request) => this.pending.delete(request))
    page.on('domcontentloaded', () => this.pending.clear())
  }

  /** Goes to a screen, and stops there when it shows the text, if one is given. */
  async visit(name: string, path: string, text?: string): Promise<void> {
    await go(this.page, path)
    await this.arrive(name, text)
  }

  /** Stops at the screen that is opening. */
  async arrive(name: string, text?: string): Promise<void> {
    this.place = name
    await this.stop('', text)
  }

  /** Stops at another state of the same screen. */
  async stop(name: string, text?: string): Promise<void> {
    if (text)
      await expect(
        this.page.locator('body').getByText(this.words.pattern(text)).first(),
        text,
      ).toBeAttached()
    await expect.poll(() => this.awaited(), { intervals: [10] }).toEqual([])
    await this.inspect(`${this.place} ${name}`.trim())
  }

  /** Presses buttons and menu items with these English names, also if the window is too narrow to show them. */
  async press(...names: string[]): Promise<void> {
    for (const name of names) await this.control(name).dispatchEvent('click')
  }

  /** Opens a menu or a dialog by these presses, stops there, and closes it. */
  async open(...names: string[]): Promise<void> {
    await this.press(...names)
    await this.opened(names.at(-1) ?? '')
  }

  /** Stops at the menu or dialog that is opening, and closes it. */
  async opened(name: string, text?: string): Promise<void> {
    const popup = this.page.locator('dialog[open], [role=menu], main > aside')
    await expect(popup, name).toBeVisible()
    await this.stop(name, text)
    // The first Escape leaves only a submenu.
    await this.page.keyboard.press('Escape')
    if (await this.page.locator('[role=menu]').count()) await this.page.keyboard.press('Escape')
    await expect(popup, name).toBeHidden()
  }

  /** Opens each menu of the screen, but not those of its cards and rows. */
  async openMenus(): Promise<void> {
    const openers = await this.page.locator('main [aria-haspopup=menu]:not(li *)').all()
    expect(openers, this.place).not.toEqual([])
    for (const [i, opener] of openers.entries()) {
      await opener.dispatchEvent('click')
      await this.opened(`menu ${i + 1}`)
    }
  }

  private control(english: string): Locator {
    const { page } = this
    const name = this.words.pattern(english)
    const buttons = page.locator(
      'dialog button, [role=menu] button, body:not(:has(dialog, [role=menu])) button:not([data-region=rail] *)',
    )
    const byText = buttons
      .filter({ hasText: name })
      .or(buttons.filter({ has: page.getByText(name) }))
    return buttons.and(page.getByLabel(name)).or(byText).first()
  }

  /** Returns what the screen still waits for. */
  private async awaited(): Promise<string[]> {
    const requests = () => [...this.pending].map((request) => request.url())
    if (this.pending.size > 0) return requests()
    await nextFrame(this.page)
    const isDrawn = await this.page.evaluate(
      (loading) =>
        !!document.querySelector('h1') &&
        !document.querySelector('[aria-busy=true]') &&
        ![...document.querySelectorAll('p')].some((one) => loading.test(one.textContent)),
      this.words.pattern('Loading…'),
    )
    return isDrawn ? requests() : ['its content']
  }
}
