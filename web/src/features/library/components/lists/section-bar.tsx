import { type KeyboardEvent, type PointerEvent, useEffect, useRef, useState } from 'react'
import { arrowOf } from '@/lib/direction'
import { sectionTexts as texts } from '@/lib/texts/sections'
import { type Section, sectionAt } from '../../core/sections'
import { SectionDialog } from './section-dialog'
import styles from './sections.module.css'

/** Lets a bar follow a list and move it. */
interface ListControl {
  /** A place that is in sight. */
  place: number
  /** Makes a card the active one, and its row the first in the window. */
  scrollTo: (place: number) => void
  /** Focuses the active card. */
  enter: () => void
}

export interface Bar {
  sections: Section[]
  sort: string
  /** The dialog with all sections is open. */
  choosing: boolean
  setChoosing: (open: boolean) => void
}

/** A label needs so many times the size of its font. */
const LINE_HEIGHT = 1.25

/**
 * The letters at the edge of a long wall. A finger taps them or slides along them. Up and Down go
 * from one to the next, and OK opens all of them as a grid.
 */
export function SectionBar({
  sections,
  sort,
  list,
  choosing,
  setChoosing,
}: Bar & { list: ListControl }) {
  const bar = useRef<HTMLDivElement>(null)
  const last = sections.length - 1
  /** The section to which the bar was moved, while it has the focus. */
  const [held, setHeld] = useState<number>()
  const current = Math.min(held ?? sectionAt(sections, list.place), last)
  const name = texts.name(sections[current]?.label ?? '', sort)

  const [fitting, setFitting] = useState(Infinity)
  useEffect(() => {
    const element = bar.current
    if (element === null) return
    const observer = new ResizeObserver(() =>
      setFitting(
        element.clientHeight / parseFloat(getComputedStyle(element).fontSize) / LINE_HEIGHT,
      ),
    )
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  const labelEvery = Math.ceil(sections.length / fitting) || 1

  // A dialog gives the focus back when it closes, so the jump comes after that.
  const chosen = useRef<number>(undefined)
  useEffect(() => {
    if (choosing || chosen.current === undefined) return
    list.scrollTo(chosen.current)
    list.enter()
    chosen.current = undefined
  })

  function moveTo(index: number) {
    const to = Math.max(0, Math.min(index, last))
    if (to !== held) list.scrollTo(sections[to]?.offset ?? 0)
    setHeld(to)
  }

  function follow({ currentTarget, clientY, pointerId }: PointerEvent) {
    if (!currentTarget.hasPointerCapture(pointerId)) return
    const { top, height } = currentTarget.getBoundingClientRect()
    moveTo(Math.floor(((clientY - top) / height) * sections.length))
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    const key = arrowOf(event.key)
    const to = { ArrowUp: current - 1, ArrowDown: current + 1, Home: 0, End: last }[key]
    if (to !== undefined) moveTo(to)
    else if (key === 'ArrowLeft') list.enter()
    else if (key === 'Enter') setChoosing(true)
    else return
    event.preventDefault()
  }

  return (
    <>
      <div
        ref={bar}
        role="slider"
        tabIndex={0}
        aria-label={texts.bar}
        aria-orientation="vertical"
        aria-valuemin={0}
        aria-valuemax={last}
        aria-valuenow={last - current}
        aria-valuetext={name}
        className={styles.bar}
        onKeyDown={onKeyDown}
        onBlur={() => setHeld(undefined)}
        onPointerDown={(event) => {
          if (event.button !== 0) return
          event.preventDefault()
          event.currentTarget.focus({ preventScroll: true })
          event.currentTarget.setPointerCapture(event.pointerId)
          follow(event)
        }}
        onPointerMove={follow}
        onLostPointerCapture={list.enter}
      >
        {sections.map(({ label }, i) => (
          <span key={label} data-name={i === current ? name : undefined}>
            {i % labelEvery === 0 && texts.shortName(label, sort)}
          </span>
        ))}
      </div>
      {choosing && (
        <SectionDialog
          {...{ sections, sort }}
          place={list.place}
          onClose={(offset) => {
            chosen.current = offset
            setChoosing(false)
          }}
        />
      )}
    </>
  )
}
