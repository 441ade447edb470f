/** The browser of an LG television. */
export const TELEVISION =
  'Mozilla/5.0 (Web0S; Linux/SmartTV) AppleWebKit/537.36 Chrome/79.0.3945.79'

/**
 * Runs in the page, also in Chromium 77. Returns "" if the focused element and its ring are wholly
 * in sight, away from the screen's edges, and below nothing else. Otherwise it says what is wrong.
 */
export function focusFault(): string {
  const focused = document.activeElement
  if (focused === null || focused === document.body) return 'nothing has the focus'
  const name = focused.outerHTML.slice(0, 160)
  const card = focused.closest('li[data-index]')
  const [whole = focused, ringed = focused] = card ? [card, card.children[0]] : []
  const { outlineWidth, outlineOffset } = getComputedStyle(focused)
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize)
  const ring = card ? 0.46 * rem : parseFloat(outlineWidth) + parseFloat(outlineOffset)
  const [outer, inner] = [whole.getBoundingClientRect(), ringed.getBoundingClientRect()]
  const isWithin = ({ left, top, right, bottom }: DOMRect) =>
    Math.min(outer.left, inner.left - ring) > left - 1 &&
    Math.min(outer.top, inner.top - ring) > top - 1 &&
    Math.max(outer.right, inner.right + ring) < right + 1 &&
    Math.max(outer.bottom, inner.bottom + ring) < bottom + 1

  if (!isWithin(new DOMRect(rem, rem, innerWidth - 2 * rem, innerHeight - 2 * rem)))
    return `${name} is at the screen's edge`
  for (let parent = whole.parentElement; parent; parent = parent.parentElement) {
    const { overflow, opacity, position } = getComputedStyle(parent)
    if (opacity === '0') return `${name} is transparent`
    if (overflow !== 'visible' && !isWithin(parent.getBoundingClientRect()))
      return `${name} is cut off by ${parent.className}`
    if (position === 'fixed') break
  }
  for (const { left, top, width, height } of Array.from(whole.getClientRects()))
    for (const x of [0.05, 0.5, 0.95])
      for (const y of [0.05, 0.5, 0.95]) {
        const above = document.elementFromPoint(left + x * width, top + y * height)
        if (above && !whole.contains(above) && !above.contains(whole))
          return `${name} is covered by ${above.outerHTML.slice(0, 80)}`
      }
  return ''
}

/**
 * Tries each arrow key on each element that arrows reach from the first focus. Returns the names of
 * the controls that are not reached, and of those from which no way leads back.
 * It runs in the page, also in Chromium 77.
 */
export async function exploreArrows() {
  const start = document.activeElement as HTMLElement
  const ways = new Map<Element, Element[]>([[start, []]])
  for (const [from, targets] of ways)
    for (const key of ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown']) {
      ;(from as HTMLElement).focus()
      const caret = (key === 'ArrowLeft') === (getComputedStyle(from).direction === 'ltr') ? 0 : 999
      if (from instanceof HTMLInputElement) from.setSelectionRange(caret, caret)
      await Promise.resolve()
      from.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
      await Promise.resolve()
      const to = document.activeElement
      if (to === null) throw new Error(`Nothing has the focus after ${key}.`)
      targets.push(to)
      if (!ways.has(to)) ways.set(to, [])
    }
  const leadBack = new Set<Element>([start])
  for (const to of leadBack)
    for (const [from, targets] of ways) if (targets.includes(to)) leadBack.add(from)
  start.focus()

  // The buttons on cards and above the rows of Home do what the menu and the navigation do.
  const [root = document] = document.querySelectorAll('dialog')
  const controls = [...root.querySelectorAll('a, button:enabled, input')].filter(
    (one) => one.closest('[data-no-arrows]') === null && one.getClientRects().length > 0,
  )
  const nameOf = (one: Element) =>
    one.hasAttribute('aria-label') ? one.getAttribute('aria-label') : one.textContent
  return {
    unreached: controls.filter((one) => !ways.has(one)).map(nameOf),
    deadEnds: [...ways.keys()].filter((one) => !leadBack.has(one)).map(nameOf),
  }
}

export const WELL = { unreached: [], deadEnds: [] }
