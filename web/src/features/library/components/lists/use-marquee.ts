import { type RefObject, useEffect, useEffectEvent, useState } from 'react'
import { isMirrored } from '@/lib/direction'
import type { Box } from '@/lib/nearest'
import { cardsIn, type Layout } from '../../core/layout'
import type { Selection } from './use-selection'

/** The mouse must move so many pixels before a press becomes a rectangle. */
const LEAST = 5
/** Within so many pixels of the window's edge, the page scrolls. */
const EDGE = 48

/**
 * Selects the cards under a rectangle that the mouse draws from an empty place of the screen. It
 * returns the rectangle, counted from the top left corner of the list. A click there clears the selection.
 */
export function useMarquee(
  list: RefObject<HTMLElement | null>,
  layout: Layout,
  count: number,
  selection: Selection,
): Box | undefined {
  const [box, setBox] = useState<Box>()

  const selectedNow = useEffectEvent(() => selection.selected)
  const clear = useEffectEvent(() => selection.none())
  const select = useEffectEvent((drawn: Box, width: number, before: Selection['selected']) => {
    const mirrored = { ...drawn, left: width - drawn.right, right: width - drawn.left }
    selection.choose(cardsIn(layout, count, isMirrored() ? mirrored : drawn), before)
  })

  useEffect(() => {
    const element = list.current
    const page = element?.closest('main')
    if (!element || !page) return
    let drag: AbortController | undefined
    const inList = ({ clientX, clientY }: MouseEvent) => {
      const { left, top } = element.getBoundingClientRect()
      return { x: clientX - left, y: clientY - top }
    }

    const onDown = (down: PointerEvent) => {
      if (down.pointerType !== 'mouse' || down.button !== 0) return
      if (down.target !== page && down.target !== element) return
      down.preventDefault()
      const adding = down.ctrlKey || down.metaKey || down.shiftKey
      const before = adding ? selectedNow() : new Map<string, number>()
      const from = inList(down)
      let drawn = false
      const onMove = (move: PointerEvent) => {
        const to = inList(move)
        drawn ||= Math.hypot(to.x - from.x, to.y - from.y) > LEAST
        if (!drawn) return
        if (move.clientY > innerHeight - EDGE) window.scrollBy(0, EDGE / 2)
        if (move.clientY < EDGE) window.scrollBy(0, -EDGE / 2)
        const [left, right] = [Math.min(from.x, to.x), Math.max(from.x, to.x)]
        const next = { left, right, top: Math.min(from.y, to.y), bottom: Math.max(from.y, to.y) }
        setBox(next)
        select(next, element.clientWidth, before)
      }
      const onUp = () => {
        drag?.abort()
        setBox(undefined)
        if (!drawn && !adding) clear()
      }
      drag?.abort()
      const { signal } = (drag = new AbortController())
      window.addEventListener('pointermove', onMove, { signal })
      window.addEventListener('pointerup', onUp, { signal })
      window.addEventListener('pointercancel', onUp, { signal })
    }
    page.addEventListener('pointerdown', onDown)
    return () => {
      page.removeEventListener('pointerdown', onDown)
      drag?.abort()
    }
  }, [list])

  return box
}
