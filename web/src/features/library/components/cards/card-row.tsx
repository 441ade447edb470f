import { Link } from '@tanstack/react-router'
import { ChevronLeft, ChevronRight } from 'lucide-react'
import { type ComponentProps, type ReactNode, useId, useRef, useState } from 'react'
import { IconButton } from '@/components/ui/button'
import { paths } from '@/config/paths'
import { homeTexts } from '@/lib/texts/library'
import type { Entry } from '../../core/item'
import type { View } from '../../core/view'
import { Card } from './card'
import styles from './card-row.module.css'

interface CardRowProps {
  title: string
  entries: Entry[]
  /** The screen that shows all of them. */
  all?: (typeof paths)['recent' | 'favourites' | 'films' | 'series' | 'music']
  /** The id of the list that has all of them. */
  listId?: number
  /** The filters of that screen. */
  view?: View
  /** The words of a search, which are marked in the titles. */
  words?: string[]
}

/** A row of cards that scrolls sideways. An empty one is not shown. */
export function CardRow({ title, entries, all, listId, view, words }: CardRowProps) {
  const id = useId()
  const list = useRef<HTMLUListElement>(null)
  const [active, setActive] = useState(0)
  if (entries.length === 0) return null
  const hasWorks = entries.some(({ item }) => item.type === 'work')
  const isCollection = listId !== undefined && listId < 0
  const toAll = {
    'aria-label': homeTexts.allOf(title),
    'data-remember': homeTexts.allOf(title),
    className: styles.all,
    children: homeTexts.all,
  }
  const scroll = (pages: number) =>
    list.current?.scrollBy({ left: pages * 0.8 * list.current.clientWidth, behavior: 'smooth' })

  return (
    <section aria-labelledby={id}>
      {/* Up and Down lead from row to row. The navigation leads to the same screens, but to no collection. */}
      <div className={styles.header} data-no-arrows={!isCollection || undefined}>
        <RowTitle id={id}>{title}</RowTitle>
        {entries.length > 4 && (
          <span className={styles.scrollers} dir="ltr" data-no-arrows>
            <IconButton label={homeTexts.scrollLeft} tabIndex={-1} onClick={() => scroll(-1)}>
              <ChevronLeft size={20} aria-hidden="true" />
            </IconButton>
            <IconButton label={homeTexts.scrollRight} tabIndex={-1} onClick={() => scroll(1)}>
              <ChevronRight size={20} aria-hidden="true" />
            </IconButton>
          </span>
        )}
        {all && <Link to={all} search={view} {...toAll} />}
        {listId !== undefined && <Link to={paths.list} params={{ listId }} {...toAll} />}
      </div>
      <ul
        ref={list}
        className={styles.cards}
        data-works={hasWorks || undefined}
        onFocus={({ target }) => setActive(Number(target.closest('li')?.dataset.index ?? 0))}
      >
        {entries.map((entry, i) => (
          <Card
            key={entry.key}
            name={`${title} ${entry.key}`}
            entry={entry}
            shape={hasWorks && entry.item.type === 'file' ? 'poster' : undefined}
            words={words}
            index={i}
            count={entries.length}
            active={i === Math.min(active, entries.length - 1)}
          />
        ))}
      </ul>
    </section>
  )
}

/** Rows that share a line if they are short enough. */
export function ShortRows({ children }: { children: ReactNode }) {
  return <div className={styles.short}>{children}</div>
}

export function RowTitle(props: ComponentProps<'h2'>) {
  return <h2 {...props} className={styles.title} />
}
