import {
  type CSSProperties,
  type KeyboardEvent,
  lazy,
  Suspense,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react'
import { arrowOf } from '@/lib/direction'
import { listTexts } from '@/lib/texts/library'
import type { Entry } from '../../core/item'
import { type Look, nextCard, placeInSight, placeOf } from '../../core/layout'
import { Card, LoadingCard } from '../cards/card'
import { newMonth } from '../cards/card-facts'
import styles from './card-list.module.css'
import type { Bar } from './section-bar'
import { useActiveCard } from './use-active-card'
import { useDrawnCards } from './use-drawn-cards'
import { useLayout } from './use-layout'
import { useMarquee } from './use-marquee'
import type { Selection } from './use-selection'
import { useTypeAhead } from './use-type-ahead'

interface CardListProps {
  /** undefined = this card is not loaded. */
  entries: (Entry | undefined)[]
  look: Look
  words?: string[]
  selection: Selection
  /** Says which places are needed: those in or near the window, and the active one. */
  onWanted: (places: number[]) => void
  /** Returns the place of the first card whose folded title starts like this. */
  find: (start: string) => Promise<number | undefined>
  /** Given: the list has a bar of letters. */
  bar?: Bar
}

// If its script cannot be loaded, the list works without the bar.
const SectionBar = lazy(async () => {
  const loaded = await import('./section-bar').catch(() => undefined)
  return { default: loaded?.SectionBar ?? (() => <></>) }
})

/** A jump leaves this part of the window above its row, for the top bar. */
const ABOVE_JUMP = 0.16

/** A grid or a list of any length. Only the cards in and near the window are in the page. */
export function CardList({ entries, look, words, selection, onWanted, find, bar }: CardListProps) {
  const list = useRef<HTMLUListElement>(null)
  const count = entries.length
  const { layout, first, end } = useLayout(list, look)
  const active = useActiveCard(list, entries)
  const marquee = useMarquee(list, layout, count, selection)
  const typeAhead = useTypeAhead(find, active.focus)
  const last = Math.min(end, count) - 1
  const places = useMemo(() => {
    const near = Array.from({ length: Math.max(0, last + 1 - first) }, (_, i) => first + i)
    if (active.index < first) near.unshift(active.index)
    else if (active.index > last) near.push(active.index)
    return near
  }, [first, last, active.index])
  useEffect(() => onWanted(places), [onWanted, places])
  const drawn = useDrawnCards(entries, places)

  // Cards are drawn again only when their own properties change, so this function stays the same.
  const latest = useRef({ selection, from: active.index })
  useLayoutEffect(() => {
    latest.current = { selection, from: active.index }
  })
  const onSelect = useCallback((index: number, range: boolean) => {
    if (range) latest.current.selection.extend(index, latest.current.from)
    else latest.current.selection.toggle(index)
  }, [])

  function onKeyDown(event: KeyboardEvent) {
    if (event.defaultPrevented) return
    if (typeAhead(event)) {
      event.preventDefault()
      return
    }
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const key = arrowOf(event.key)
    const pageRows = Math.max(1, Math.floor(innerHeight / layout.stepY) - 1)
    const next = nextCard(key, active.index, { columns: layout.columns, count, pageRows })
    if (next === undefined) return
    event.preventDefault()
    if (event.shiftKey) selection.extend(next, active.index)
    else selection.dropAnchor()
    active.focus(next)
  }

  function scrollTo(place: number) {
    const top = (list.current?.getBoundingClientRect().top ?? 0) + placeOf(layout, place).y
    window.scrollBy(0, top - innerHeight * ABOVE_JUMP)
    selection.dropAnchor()
    active.activate(place)
  }

  const size = {
    height: Math.ceil(count / layout.columns) * layout.stepY,
    '--card-width': `${layout.width}px`,
    '--card-height': `${layout.height}px`,
  } as CSSProperties

  return (
    <div className={styles.area}>
      <ul
        ref={list}
        aria-label={listTexts.items}
        className={styles.list}
        style={size}
        onKeyDown={onKeyDown}
        onFocus={({ target }) => active.activate(Number(target.closest('li')?.dataset.index))}
        onBlur={({ relatedTarget, currentTarget }) => {
          if (relatedTarget && !currentTarget.contains(relatedTarget)) active.release()
        }}
      >
        {places.map((index, position) => {
          const entry = entries[index]
          const place = {
            index,
            row: look.view === 'list',
            shape: look.shape,
            active: index === active.index,
            ...placeOf(layout, index),
          }
          return entry && (drawn.has(entry.key) || place.active) ? (
            <Card
              key={entry.key}
              {...{ entry, count, words, onSelect, ...place }}
              month={look.shape === 'photo' ? newMonth(entry, entries[index - 1]) : undefined}
              selected={selection.selected.has(entry.key)}
              selecting={selection.selected.size > 0}
            />
          ) : (
            // With these keys, a drag of the scroll bar moves the loading cards and makes no new ones.
            <LoadingCard key={place.active ? 'active' : position} {...place} />
          )
        })}
      </ul>
      {bar && (
        <Suspense>
          <SectionBar
            {...bar}
            list={{
              place: Math.min(placeInSight(layout, first, end, active.index), last),
              scrollTo,
              enter: active.enter,
            }}
          />
        </Suspense>
      )}
      {marquee && (
        <div
          className={styles.marquee}
          style={{
            left: marquee.left,
            top: marquee.top,
            width: marquee.right - marquee.left,
            height: marquee.bottom - marquee.top,
          }}
        />
      )}
    </div>
  )
}
