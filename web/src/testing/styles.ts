// Each query by role asks for the style of many elements, and jsdom computes them all again after any
// change of the page. Without style sheets they follow from a few attributes, so equal elements share one.

const ATTRIBUTES = ['hidden', 'open', 'popover', 'style', 'type']
const INHERITED = /visibility|pointer-events|font-size|direction/

const compute = window.getComputedStyle.bind(window)
const known = new Map<string, CSSStyleDeclaration>()

function inheritsStyle(element: Element | null): boolean {
  if (!element) return false
  if (element.getAttribute('dir') === 'rtl') return true
  return INHERITED.test(element.getAttribute('style') ?? '') || inheritsStyle(element.parentElement)
}

export function sharedStyle(element: Element): CSSStyleDeclaration {
  if (document.styleSheets.length > 0 || inheritsStyle(element)) return compute(element)
  const key = JSON.stringify([element.tagName, ATTRIBUTES.map((one) => element.getAttribute(one))])
  const style = known.get(key) ?? compute(element.cloneNode() as Element)
  known.set(key, style)
  return style
}
