/**
 * Ignores the further clicks of a double click whose first click has just happened. They would
 * repeat what it did, or hit what has taken the place of its button, anywhere on the page.
 */
export function ignoreRestOfDoubleClick() {
  addEventListener('click', ignoreRepeated, true)
}

function ignoreRepeated(event: MouseEvent) {
  if (event.detail < 2) removeEventListener('click', ignoreRepeated, true)
  else {
    event.preventDefault()
    event.stopPropagation()
  }
}
