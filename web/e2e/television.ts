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
