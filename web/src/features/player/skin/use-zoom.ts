import { type MouseEvent, type PointerEvent, useRef, useState, type WheelEvent } from 'react'
import { WHOLE, zoomed } from '../core/zoom'

/** A drag over so many pixels goes to the next or the previous photo. */
const SWIPE = 60

const MIDDLE = { x: 0, y: 0 }
const pointOf = (event: MouseEvent) => ({
  x: event.clientX - innerWidth / 2,
  y: event.clientY - innerHeight / 2,
})

/** Lets the wheel, a double click and two fingers enlarge a photo, and a drag move it or change it. */
export function useZoom(photo: number, onSwipe: (by: number) => void) {
  const [state, setState] = useState({ photo, zoom: WHOLE })
  if (state.photo !== photo) setState({ photo, zoom: WHOLE })
  const { zoom } = state
  const fingers = useRef(new Map<number, typeof MIDDLE>())
  /** Where the drag began that may be a swipe. */
  const swipeFrom = useRef<number>(undefined)

  function zoomBy(factor: number, from = MIDDLE, to = from) {
    const room = { x: innerWidth / 2, y: innerHeight / 2 }
    setState((before) => ({ photo, zoom: zoomed(before.zoom, factor, from, to, room) }))
  }

  const handlers = {
    onWheel: (event: WheelEvent) => zoomBy(event.deltaY < 0 ? 1.2 : 1 / 1.2, pointOf(event)),
    onDoubleClick: (event: MouseEvent) => zoomBy(zoom.scale > 1 ? 0 : 2.5, pointOf(event)),
    onPointerDown: (event: PointerEvent) => {
      event.currentTarget.setPointerCapture(event.pointerId)
      fingers.current.set(event.pointerId, pointOf(event))
      swipeFrom.current = fingers.current.size === 1 && zoom.scale === 1 ? event.clientX : undefined
    },
    onPointerMove: (event: PointerEvent) => {
      const [from, to] = [fingers.current.get(event.pointerId), pointOf(event)]
      if (from === undefined) return
      const other = [...fingers.current.values()].find((point) => point !== from)
      fingers.current.set(event.pointerId, to)
      const distance = ({ x, y }: typeof MIDDLE) =>
        other ? Math.hypot(x - other.x, y - other.y) + 1 : 1
      zoomBy(distance(to) / distance(from), from, to)
    },
    onPointerUp: (event: PointerEvent) => {
      fingers.current.delete(event.pointerId)
      const moved = event.clientX - (swipeFrom.current ?? event.clientX)
      swipeFrom.current = undefined
      if (Math.abs(moved) > SWIPE) onSwipe(-Math.sign(moved))
    },
    onPointerCancel: (event: PointerEvent) => void fingers.current.delete(event.pointerId),
  }
  return { zoom, zoomBy, handlers }
}
