import { type ComponentProps, useEffect, useEffectEvent, useState } from 'react'

/** A row that is being moved, with its place before and now. */
export interface Held {
  key: string
  from: number
  to: number
  byKeys: boolean
}

const STEPS: Partial<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -10,
  PageDown: 10,
  Home: -Infinity,
  End: Infinity,
}

/**
 * Lets people move rows that have `data-place` and `data-held`. A mouse or a finger drags the grip of a row.
 * With keys, OK lifts the row, Up and Down move it, OK drops it, and Back cancels.
 */
export function useGrips(rows: number, onMove: (key: string, to: number) => void) {
  const [held, setHeld] = useState<Held>()
  const cancel = () => setHeld(undefined)
  function drop() {
    if (held && held.to !== held.from) onMove(held.key, held.to)
    cancel()
  }

  const onPointer = useEffectEvent(({ type, clientX, clientY }: PointerEvent) => {
    if (!held || held.byKeys) return
    if (type === 'pointerup') drop()
    else if (type === 'pointercancel') cancel()
    else {
      const row = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>('[data-place]')
      const to = Number(row?.dataset.place ?? held.to)
      if (to !== held.to) setHeld({ ...held, to })
    }
  })
  // A grip cannot capture the pointer, because its row leaves the page for a moment when it moves.
  useEffect(() => {
    const left = new AbortController()
    for (const type of ['pointermove', 'pointerup', 'pointercancel'] as const)
      document.addEventListener(type, (event) => onPointer(event), { signal: left.signal })
    return () => left.abort()
  }, [])
  useEffect(() => {
    if (held && held.to !== held.from)
      document.querySelector('[data-held=true]')?.scrollIntoView({ block: 'nearest' })
  }, [held])

  function gripOf(key: string, place: number): ComponentProps<'button'> {
    const lift = (byKeys: boolean) => setHeld({ key, from: place, to: place, byKeys })
    return {
      'aria-pressed': held?.key === key,
      onPointerDown: ({ button }) => {
        if (button === 0) lift(false)
      },
      onClick: ({ detail }) => {
        if (held) drop()
        else if (detail === 0) lift(true)
      },
      onBlur: held?.key === key ? cancel : undefined,
      onKeyDown: (event) => {
        const step = STEPS[event.key]
        if (!held || (step === undefined && event.key !== 'Escape')) return
        event.preventDefault()
        if (step === undefined) cancel()
        else setHeld({ ...held, to: Math.max(0, Math.min(rows - 1, held.to + step)) })
      },
    }
  }
  return { held, gripOf }
}
