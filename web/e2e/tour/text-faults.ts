// These functions run in a page that has the test language.

/** Returns the texts and labels that have ASCII letters, apart from code, keys, parts with their own `lang`, and the matches of `names`. */
export function englishTexts(names: RegExp): string[] {
  const texts = [document.title]
  for (const element of document.body.querySelectorAll('*')) {
    if (element.closest('body [lang], code, kbd, script, style, noscript')) continue
    for (const name of ['aria-label', 'aria-valuetext', 'title', 'placeholder', 'alt'])
      texts.push(element.getAttribute(name) ?? '')
    for (const node of element.childNodes) if (node instanceof Text) texts.push(node.data)
  }
  return texts.filter((text) => /[a-z]/i.test(text.replace(names, '')))
}

/**
 * Returns the translated texts that are cut off, or that stick out of their box or of the window.
 * Buttons with only an icon must be inside the window too.
 * A text may lie in the part of a list that is scrolled out of sight.
 */
export function clippedTexts(alsoRussian: boolean): string[] {
  const letter = alsoRussian ? '[À-ÖØ-ÿЁ-ё]' : '[À-ÖØ-ÿ]'
  const translated = RegExp(`${letter}(.*${letter})?`, 's')

  function faultOf(text: Text): string | undefined {
    // A user's title before or after our words may be cut.
    const ours = translated.exec(text.data)
    const parent = text.parentElement
    if (!ours || !parent?.checkVisibility({ visibilityProperty: true })) return undefined
    // The button that skips the navigation waits above the window.
    if (parent.closest('.visually-hidden, details:not([open]), [data-region=rail] > button'))
      return undefined
    const range = new Range()
    range.setStart(text, ours.index)
    range.setEnd(text, ours.index + ours[0].length)
    const { left, right, top, bottom } = range.getBoundingClientRect()
    // A font's box is taller than its letters.
    const slack = 0.35 * parseFloat(getComputedStyle(parent).fontSize)
    const isWider = (box: DOMRect) => left < box.left - 1 || right > box.right + 1
    const isTaller = (box: DOMRect) => top + slack < box.top || bottom - slack > box.bottom
    const screen = new DOMRect(0, 0, innerWidth, innerHeight)
    let [scrollsX, scrollsY] = [false, false]

    for (let one: Element | null = parent; one; one = one.parentElement) {
      const { overflowX, overflowY, position } = getComputedStyle(one)
      const box = one.getBoundingClientRect()
      // Only a row may scroll sideways, and no panel or menu.
      scrollsX ||= overflowX === 'auto' && one.matches('ul, [data-one-line]')
      scrollsY ||= overflowY === 'auto'
      const holds = one === parent || one.matches('a, button, li')
      if (!scrollsX && (holds || overflowX !== 'visible') && isWider(box))
        return `too wide for ${one.localName}.${one.className}`
      if (!scrollsY && (holds || overflowY !== 'visible') && isTaller(box))
        return `too tall for ${one.localName}.${one.className}`
      if (position !== 'fixed') continue
      if (!scrollsY && isTaller(screen)) return 'outside the window'
      break
    }
    return !scrollsX && isWider(screen) ? 'outside the window' : undefined
  }

  const faults: string[] = []
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const text = texts.currentNode as Text
    const fault = faultOf(text)
    if (fault) faults.push(`${fault}: ${text.data}`)
  }
  for (const control of document.querySelectorAll(
    '[aria-label]:is(button, input):not(ul *, [data-one-line] *)',
  )) {
    const { left, right } = control.getBoundingClientRect()
    if (left < -1 || right > innerWidth + 1) faults.push(`outside the window: ${control.ariaLabel}`)
  }
  if (document.documentElement.scrollWidth > innerWidth) faults.push('the page scrolls sideways')
  return faults
}
