import { firstFocus, focusAndShow, keepFocus } from '@/lib/focus'
import { isTelevision } from '@/lib/preferences'

/** For so many entries of the history, the card that had the focus is remembered. */
const REMEMBERED = 100

/** A link with data-remember gets the focus back like a card. */
const nameOf = ({ dataset }: HTMLElement) => dataset.card ?? dataset.remember

/**
 * Makes sure that something has the focus: the first element of a new screen, the same card after
 * Back, or the neighbour of a card that is gone. `entry` names the current entry of the history.
 * The returned function stops it.
 */
export function startFocusKeeper(entry: () => string): () => void {
  const cards = new Map<string, string>()
  let holder: HTMLElement | undefined
  let giveBack = () => false
  let usesKeys = isTelevision(navigator.userAgent)
  const onPointerDown = () => (usesKeys = false)

  function onFocus({ target }: FocusEvent) {
    if (!(target instanceof HTMLElement)) return
    holder = target
    giveBack = keepFocus()
    const card = nameOf(target)
    if (card === undefined) return
    document.querySelector('[data-active]')?.removeAttribute('data-active')
    target.toggleAttribute('data-active', 'card' in target.dataset)
    cards.delete(entry())
    cards.set(entry(), card)
    for (const old of [...cards.keys()].slice(0, -REMEMBERED)) cards.delete(old)
  }

  // Cards can be drawn after their neighbour has got the focus.
  function onKeyDown({ target }: KeyboardEvent) {
    usesKeys = true
    if (target === holder) giveBack = keepFocus()
  }

  function onChange() {
    if (document.activeElement !== document.body) return
    // A person who has pressed on an empty place wants the focus nowhere, or the keyboard hidden.
    if (holder?.isConnected && !holder.matches(':disabled')) return
    if (document.querySelector('main[aria-busy=true]') || giveBack()) return
    const all = [...document.querySelectorAll<HTMLElement>('[data-card], [data-remember]')]
    const remembered = all.find((one) => nameOf(one) === cards.get(entry()))
    const next = remembered ?? firstFocus() ?? outsideScreen()
    // A screen that was seen before keeps its place, and with a pointer a new one starts at its top.
    if (next && usesKeys && !cards.has(entry())) focusAndShow(next)
    else next?.focus({ preventScroll: true })
  }

  const observer = new MutationObserver(onChange)
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    attributes: true,
    attributeFilter: ['aria-busy'],
  })
  document.addEventListener('focusin', onFocus)
  document.addEventListener('keydown', onKeyDown, true)
  document.addEventListener('pointerdown', onPointerDown, true)
  return () => {
    observer.disconnect()
    document.removeEventListener('focusin', onFocus)
    document.removeEventListener('keydown', onKeyDown, true)
    document.removeEventListener('pointerdown', onPointerDown, true)
  }
}

/** On a screen without buttons, the focus is in the navigation, or else in the search field. */
function outsideScreen(): HTMLElement | null {
  return (
    document.querySelector('[data-region] [aria-current], [role=search] input') ??
    document.querySelector('[data-region=bar] a')
  )
}
