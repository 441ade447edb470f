/**
 * After a click on a button, ignores the further clicks of a double click. They would repeat what
 * it did, or hit what has taken its place. Only the buttons in a group take each click.
 */
export function ignoreRestOfDoubleClick({ target }: { target: EventTarget }) {
  const button = target instanceof Element && target.closest('button')
  if (button && !button.closest('[role=group]')) ignoreFurtherClicks()
}

/** Does that after any click, for what closes itself or opens another screen. */
export const ignoreFurtherClicks = () => addEventListener('click', ignoreRepeated, true)

function ignoreRepeated(event: MouseEvent) {
  if (event.detail < 2) removeEventListener('click', ignoreRepeated, true)
  else {
    event.preventDefault()
    event.stopPropagation()
  }
}
