import { useRouter } from '@tanstack/react-router'
import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { focusAndShow, isTextField } from '@/lib/focus'
import type { Entry } from '../../core/item'

interface Active {
  index: number
  key?: string
}

/** The active card of each entry of the history, for the last 100 entries. */
const remembered = new Map<string | undefined, Active>()

/**
 * The card of a list that has the focus, or had it last. It stays in the page when it is scrolled
 * out of sight. It stays the same item when others come and go, and after Back.
 */
export function useActiveCard(list: RefObject<HTMLElement | null>, entries: (Entry | undefined)[]) {
  const { history } = useRouter()
  const [restored] = useState(() => remembered.get(history.location.state.__TSR_key))
  const [active, setActive] = useState(restored ?? { index: 0 })
  /** The focus is on its way to the active card, which may have to be drawn or loaded first. */
  const focusing = useRef(false)

  const found = active.key === undefined ? -1 : entries.findIndex((one) => one?.key === active.key)
  const index = found >= 0 ? found : Math.min(active.index, entries.length - 1)
  if (found >= 0 && found !== active.index) setActive({ ...active, index: found })
  const loaded = entries[index] !== undefined

  useLayoutEffect(() => {
    focusing.current = restored !== undefined && !isTextField(document.activeElement)
  }, [restored])

  useLayoutEffect(() => {
    if (active.key === undefined) return
    remembered.set(history.location.state.__TSR_key, active)
    for (const old of [...remembered.keys()].slice(0, -100)) remembered.delete(old)
  }, [history, active])

  useLayoutEffect(() => {
    if (!focusing.current) return
    const card = list.current?.querySelector<HTMLElement>(`[data-index="${index}"] [data-card]`)
    if (card) focusAndShow(card)
    focusing.current = !loaded
  }, [list, active, index, loaded])

  function activate(to: number) {
    const next = { index: to, key: entries[to]?.key }
    setActive((now) => (now.index === next.index && now.key === next.key ? now : next))
  }

  return {
    index,
    activate,
    focus: (to: number) => {
      focusing.current = to !== index
      activate(to)
    },
    /** Brings the focus from outside the list to the active card. */
    enter: () => {
      focusing.current = true
      setActive((now) => ({ ...now }))
    },
    /** The focus has gone elsewhere, and is not fetched back. */
    release: () => (focusing.current = false),
  }
}
