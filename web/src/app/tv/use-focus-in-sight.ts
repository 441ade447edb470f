import { useRouter } from '@tanstack/react-router'
import { type RefObject, useEffect } from 'react'
import { boxOf, firstFocus } from '@/lib/focus'

/** Televisions may cut off this part of the picture at each edge. */
const OVERSCAN = 0.04

/**
 * Scrolls the TV layout so that the focus is always wholly in sight, and sets data-scrolled on the
 * frame. Down leads from the tabs back to the element that had the focus before them.
 */
export function useFocusInSight(ref: RefObject<HTMLElement | null>): void {
  const router = useRouter()
  useEffect(() => {
    const frame = ref.current
    if (frame === null) return
    let beforeTabs: HTMLElement | undefined
    /** A pointer scrolls by itself, and its target must not move away below it. */
    let pointing = false

    const onPointer = () => (pointing = true)
    const onAnyKey = () => (pointing = false)
    const onScroll = () => frame.toggleAttribute('data-scrolled', scrollerOf(frame).scrollTop > 0)
    // The code that moves the focus may scroll too, so this comes after it.
    const follow = () =>
      queueMicrotask(() => {
        if (!pointing) showFocus(frame)
        onScroll()
      })

    function onFocus({ target }: Event) {
      if (target instanceof HTMLElement && !target.closest('[data-region], [role=menu]'))
        beforeTabs = target
      follow()
    }

    function leaveTabs(event: Event) {
      if (unusedKey(event) !== 'ArrowDown' || !focusIsIn('[data-region=bar]')) return
      const next = beforeTabs?.isConnected ? beforeTabs : firstFocus()
      next?.focus({ preventScroll: true })
      if (next === document.activeElement) event.preventDefault()
    }

    const listeners: [EventTarget, string, (event: Event) => void, boolean?][] = [
      [window, 'pointerdown', onPointer, true],
      [window, 'wheel', onPointer, true],
      [window, 'keydown', onAnyKey, true],
      [window, 'scroll', onScroll, true],
      [document, 'focusin', onFocus],
      [document, 'keydown', leaveTabs],
      [window, 'keydown', stopAtEdge],
    ]
    for (const [target, ...listener] of listeners) target.addEventListener(...listener)
    // Content that arrives late moves the focus, and the router restores old scroll positions.
    const resized = new ResizeObserver(follow)
    resized.observe(frame)
    const unsubscribe = router.subscribe('onRendered', follow)
    return () => {
      for (const [target, ...listener] of listeners) target.removeEventListener(...listener)
      resized.disconnect()
      unsubscribe()
    }
  }, [ref, router])
}

const focusIsIn = (selector: string) => Boolean(document.activeElement?.closest(selector))

const unusedKey = (event: Event) =>
  event instanceof KeyboardEvent && !event.defaultPrevented && !event.altKey ? event.key : ''

function scrollerOf(frame: HTMLElement): Element {
  const rows = 'rows' in frame.dataset ? frame.querySelector('main') : null
  return rows ?? document.documentElement
}

function showFocus(frame: HTMLElement): void {
  const focused = document.activeElement
  if (focused === null || focused === document.body) return
  if (focusIsIn('[data-region=overlay], [role=slider]')) return
  const box = boxOf(focused)
  const scroller = scrollerOf(frame)
  const inRows = scroller !== document.documentElement
  const floating = focusIsIn('dialog, [role=menu]')
  box.scrollIntoView({ block: inRows && !floating ? 'start' : 'nearest', inline: 'nearest' })
  if (floating || !scroller.contains(box)) return
  // The top of a screen stays in sight as long as the focus fits below it.
  const end = document.querySelector('[data-player-bar]')?.getBoundingClientRect().top
  const bottom = box.getBoundingClientRect().bottom + scroller.scrollTop
  if (bottom < (end ?? innerHeight) * (1 - OVERSCAN)) scroller.scrollTop = 0
}

/** With an arrow that leads nowhere, the browser would scroll the focus out of sight. */
function stopAtEdge(event: Event): void {
  const key = unusedKey(event)
  const focused = document.activeElement
  if (!key.startsWith('Arrow') || focused === null || focusIsIn('dialog, input')) return
  event.preventDefault()
  // Text below the last button can still be read.
  if (key === 'ArrowDown' && focusIsIn('main')) boxOf(focused).scrollIntoView({ block: 'start' })
}
