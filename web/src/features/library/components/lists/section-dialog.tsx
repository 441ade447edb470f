import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { arrowOf } from '@/lib/direction'
import { artistName } from '@/lib/language/answers'
import { commonTexts } from '@/lib/texts/common'
import { sectionTexts as texts } from '@/lib/texts/sections'
import { wallTexts } from '@/lib/texts/works'
import { gridColumns, nextCell, type Section, sectionAt } from '../../core/sections'
import styles from './sections.module.css'

interface SectionDialogProps {
  sections: Section[]
  sort: string
  /** The place of the wall that is in sight. */
  place: number
  /** Gets the chosen place, if there is one. */
  onClose: (offset?: number) => void
}

/** In pixels, as in the style sheets. */
const WIDEST_PHONE = 639

/** Asks for a section of a wall and, if it is long, for one of its parts. */
export function SectionDialog({ sections, sort, place, onClose }: SectionDialogProps) {
  const grid = useRef<HTMLDivElement>(null)
  const [opened, setOpened] = useState<Section>()
  const [start, setStart] = useState(place)
  const cells: Section[] = opened?.parts ?? sections
  const letters = !opened && (sort === 'title' || sort === 'artist')
  const columns = gridColumns(letters, innerWidth <= WIDEST_PHONE)
  const nameOf = (label: string) =>
    letters ? texts.shortName(label, sort) : texts.name(artistName(label), opened ? 'title' : sort)

  const first = sectionAt(cells, start)
  useEffect(() => grid.current?.querySelectorAll('button')[first]?.focus(), [first, opened])

  function onKeyDown(event: KeyboardEvent, index: number) {
    const next = nextCell(arrowOf(event.key), index, columns, cells.length)
    if (next === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    grid.current?.querySelectorAll('button')[next]?.focus()
  }

  function goBack() {
    if (opened) setStart(opened.offset)
    else onClose()
    setOpened(undefined)
  }

  return (
    <Dialog
      wide
      title={opened ? texts.within(texts.name(opened.label, sort)) : wallTexts.jump}
      onClose={goBack}
      actions={<Button onClick={goBack}>{opened ? texts.back : commonTexts.cancel}</Button>}
    >
      {opened && <p className={styles.hint}>{texts.partHint}</p>}
      <div
        ref={grid}
        className={styles.grid}
        data-letters={letters}
        style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      >
        {cells.map((cell, i) => (
          <button
            key={cell.offset}
            type="button"
            onKeyDown={(event) => onKeyDown(event, i)}
            onClick={() => (cell.parts ? setOpened(cell) : onClose(cell.offset))}
          >
            <bdi>{nameOf(cell.label)}</bdi>
          </button>
        ))}
      </div>
    </Dialog>
  )
}
