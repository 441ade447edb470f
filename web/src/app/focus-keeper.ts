import { firstFocus, keepFocus } from '@/lib/focus'

/** For so many entries of the history, the card that had the focus is remembered. */
const REMEMBERED = 100

/**
 * Makes sure that something has the focus: the first element of a new screen, the same card after
 * Back, or the neighbour of a card that is gone. `entry` names the current entry of the history.
 * The returned function stops it.
 */
export function startFocusKeeper(entry: () => string): () => void {
  const cards = new Map<string, string>()
  let giveBack = () => false

  function onFocus({ target }: FocusEvent) {
    giveBack = keepFocus()
    const card = target instanceof HTMLElement ? target.dataset.card : undefined
    if (card === undefined) return
    cards.delete(entry())
    cards.set(entry(), card)
    for (const old of [...cards.keys()].slice(0, -REMEMBERED)) cards.delete(old)
  }

  function onChange() {
    if (document.activeElement !== document.body) return
    if (document.querySelector('main[aria-busy=true]') || giveBack()) return
    const all = [...document.querySelectorAll<HTMLElement>('[data-card]')]
    const remembered = all.find((one) => one.dataset.card === cards.get(entry()))
    ;(remembered ?? firstFocus())?.focus({ preventScroll: true })
  }

  const observer = new MutationObserver(onChange)
  observer.observe(document.body, {
    subtree: true,
    childList: true,
    attributes: true,
    attributeFilter: ['aria-busy'],
  })
  document.addEventListener('focusin', onFocus)
  return () => {
    observer.disconnect()
    document.removeEventListener('focusin', onFocus)
  }
}
