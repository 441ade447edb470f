import { type KeyboardEvent, type MouseEvent, type PointerEvent, useEffect, useRef } from 'react'

/** A finger that stays for so many ms is a long press. */
const LONG = 500

interface LongPress {
  byTouch: (element: HTMLElement) => void
  /** Enter, or OK on a remote, is held until the key repeats. */
  byKey: (element: HTMLElement) => void
}

/** Tells long presses on a link from short ones. Only short ones click it. */
export function useLongPress({ byTouch, byKey }: LongPress) {
  const state = useRef({ touch: false, held: false, keyDown: false })
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const stop = () => clearTimeout(timer.current)
  useEffect(() => () => clearTimeout(timer.current), [])

  const handlers = {
    onPointerDown({ pointerType, currentTarget }: PointerEvent<HTMLElement>) {
      state.current = { touch: pointerType === 'touch', held: false, keyDown: false }
      stop()
      if (!state.current.touch) return
      timer.current = setTimeout(() => {
        state.current.held = true
        byTouch(currentTarget)
      }, LONG)
    },
    onPointerUp: stop,
    // The browser cancels the pointer when the finger scrolls.
    onPointerCancel: stop,
    onClickCapture(event: MouseEvent) {
      if (!state.current.held) return
      state.current.held = false
      event.preventDefault()
      event.stopPropagation()
    },
    onKeyDown(event: KeyboardEvent<HTMLElement>) {
      if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || event.shiftKey) return
      event.preventDefault()
      if (event.repeat && state.current.keyDown) byKey(event.currentTarget)
      state.current = { touch: false, held: false, keyDown: !event.repeat }
    },
    onKeyUp(event: KeyboardEvent<HTMLElement>) {
      if (event.key !== 'Enter' || !state.current.keyDown) return
      state.current.keyDown = false
      event.currentTarget.click()
    },
  }
  return { handlers, isTouch: () => state.current.touch }
}
