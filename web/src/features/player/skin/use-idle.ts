import {
  type PointerEvent,
  type SyntheticEvent,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from 'react'

const isIn = ({ target }: Event | SyntheticEvent, selector: string) =>
  target instanceof Element && target.closest(selector) !== null

/**
 * Idle when nobody has moved, pressed or typed for `ms`, while `on`; `onIdle` is called then. The
 * touch that wakes does nothing else: `waking` are the handlers that keep it from what lies under
 * the finger.
 */
export function useIdle(on: boolean, ms: number, onIdle: () => void) {
  const [still, setStill] = useState(false)
  const woke = useRef(false)
  const tabbing = useRef(false)
  const idle = on && still
  const rest = useEffectEvent(() => {
    // An open menu stays, and so does the place of somebody who moves with the Tab key.
    if (tabbing.current || document.querySelector('[role=menu], dialog[open]')) return
    onIdle()
    setStill(true)
  })
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>
    const wake = (event: Event) => {
      // An offer to skip takes the focus and gives it back without a person.
      if (event.type === 'focusin' && isIn(event, '[data-offer], [data-first-focus]')) return
      if (event.type !== 'focusin')
        tabbing.current = event instanceof KeyboardEvent && event.key === 'Tab'
      setStill(false)
      clearTimeout(timer)
      if (on) timer = setTimeout(() => rest(), ms)
    }
    const events = ['pointermove', 'pointerdown', 'keydown', 'focusin'] as const
    for (const type of events) document.addEventListener(type, wake, true)
    if (on) timer = setTimeout(() => rest(), ms)
    return () => {
      clearTimeout(timer)
      for (const type of events) document.removeEventListener(type, wake, true)
    }
  }, [on, ms])

  const waking = {
    onPointerDownCapture: (event: PointerEvent) => {
      woke.current = idle && event.pointerType === 'touch' && !isIn(event, '[data-offer]')
    },
    onClickCapture: (event: SyntheticEvent) => {
      if (!woke.current) return
      event.preventDefault()
      event.stopPropagation()
    },
  }
  return { idle, waking }
}
