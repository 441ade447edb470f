import { useMemo, useRef, useState } from 'react'
import { toast, toastError } from '@/components/ui/toast'
import { listTexts } from '@/lib/texts/library'
import { type Entry, fileKey, type Item } from '../../core/item'
import type { Target } from '../../core/target'

/** What is selected, by key: the item, or only the id of a file whose page was not loaded. */
type Selected = ReadonlyMap<string, Item | number>

const NOTHING: Selected = new Map()

export type Selection = ReturnType<typeof useSelection>

/** For each place that is not loaded: its card, or the id of its file. */
type Unloaded = (Entry | number | undefined)[]

const isFile = (one: Unloaded[number]) => typeof one === 'number' || one?.item.type === 'file'

/** The selection in a list. */
export function useSelection(
  entries: (Entry | undefined)[],
  readUnloaded: (places: number[]) => Promise<Unloaded>,
  folder: number | undefined,
) {
  const [chosen, setChosen] = useState(NOTHING)
  /** The ids of a range are being read. */
  const [waiting, setWaiting] = useState(false)
  // What has left the list is no longer selected. That is only known if the whole list is loaded.
  const selected = useMemo(() => {
    if (chosen.size === 0 || entries.includes(undefined)) return chosen
    const listed = new Set(entries.map((entry) => entry?.key))
    return new Map([...chosen].filter(([key]) => listed.has(key)))
  }, [chosen, entries])
  /** Where a range begins, and what was selected before it. */
  const anchor = useRef<{ index: number; key?: string; before: Selected }>(undefined)
  /** Counts the changes, so that late ids do not replace a newer selection. */
  const turn = useRef(0)

  function set(next: Selected) {
    turn.current++
    setChosen(next)
    setWaiting(false)
  }

  /** Selects these places in addition to `before`. */
  function choose(places: number[], before: Selected) {
    const withIds = (ids: Unloaded) => {
      const next = new Map(before)
      for (const place of places) {
        const read = ids[place]
        // A page out of sight may be out of date, so a card that was just read comes first.
        const one = typeof read === 'object' ? read : (entries[place] ?? read)
        if (typeof one === 'number') next.set(fileKey(one), one)
        else if (one) next.set(one.key, one.item)
      }
      return next
    }
    if (places.every((place) => entries[place])) {
      set(withIds([]))
      return
    }
    const mine = ++turn.current
    setWaiting(true)
    readUnloaded(places).then(
      (ids) => {
        if (turn.current !== mine) return
        set(withIds(ids))
        if (places.some((place) => place >= ids.length && !entries[place]))
          toast({ text: listTexts.selectionLimit(ids.filter(isFile).length) })
        else if (places.some((place) => !entries[place] && ids[place] === undefined))
          toast({ text: listTexts.onlyLoaded })
      },
      (error: unknown) => {
        if (turn.current === mine) setWaiting(false)
        toastError(error)
      },
    )
  }

  function toggle(index: number) {
    const entry = entries[index]
    if (entry === undefined) return
    const next = new Map(selected)
    if (!next.delete(entry.key)) next.set(entry.key, entry.item)
    anchor.current = { index, key: entry.key, before: next }
    set(next)
  }

  /** Selects from the card that was pressed last, or else from `from`, to this one. */
  function extend(to: number, from: number) {
    anchor.current ??= { index: from, key: entries[from]?.key, before: selected }
    const { key, before } = anchor.current
    const moved = entries.findIndex((entry) => key !== undefined && entry?.key === key)
    const index = moved < 0 ? anchor.current.index : moved
    choose(range(Math.min(index, to), Math.max(index, to) + 1), before)
  }

  function targetOf(): Target {
    const loaded = new Map(entries.flatMap((entry) => (entry ? [[entry.key, entry.item]] : [])))
    const all = [...selected].map(([key, known]) => loaded.get(key) ?? known)
    return {
      items: all.filter((one) => typeof one !== 'number'),
      unloaded: all.filter((one) => typeof one === 'number'),
      folder,
    }
  }

  return {
    selected,
    waiting,
    target: selected.size > 0 ? targetOf() : undefined,
    choose,
    toggle,
    extend,
    /** The next range begins at the focused card. */
    dropAnchor: () => (anchor.current = undefined),
    all: () => choose(range(0, entries.length), NOTHING),
    none: () => {
      anchor.current = undefined
      set(NOTHING)
    },
  }
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, i) => from + i)
}
