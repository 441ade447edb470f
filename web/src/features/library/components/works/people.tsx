import { Link } from '@tanstack/react-router'
import { useEffect, useId, useRef, useState } from 'react'
import { Button } from '@/components/ui/button'
import { paths } from '@/config/paths'
import { workTexts as texts } from '@/lib/texts/works'
import type { WorkDetails } from '../../core/work'
import { RowTitle } from '../cards/card-row'
import styles from './people.module.css'

/** How many people are shown at first. */
const FIRST = 8

function initialsOf(name: string) {
  const letters = name
    .split(' ')
    .map((word) => /\p{L}/u.exec(word)?.[0])
    .filter(Boolean)
  return letters.filter((_, i) => i === 0 || i === letters.length - 1).join('')
}

/** The directors and actors of a work. Each leads to their works. */
export function People({ work: { people } }: { work: WorkDetails }) {
  const id = useId()
  const [open, setOpen] = useState(false)
  const firstAdded = useRef<HTMLAnchorElement>(null)
  useEffect(() => {
    if (open) firstAdded.current?.focus()
  }, [open])
  if (people.length === 0) return null
  return (
    <section aria-labelledby={id}>
      <RowTitle id={id}>{texts.people}</RowTitle>
      <ul className={styles.people}>
        {(open ? people : people.slice(0, FIRST)).map(({ name, job, role }, i) => (
          <li key={job + name}>
            <Link
              to={paths.person}
              search={{ name }}
              data-remember={job + name}
              ref={i === FIRST ? firstAdded : undefined}
            >
              <span className={styles.initials} aria-hidden="true">
                {initialsOf(name)}
              </span>
              <span>
                <bdi>{name}</bdi>{' '}
                <small>
                  <bdi>{job === 'director' ? texts.director : role}</bdi>
                </small>
              </span>
            </Link>
          </li>
        ))}
      </ul>
      {people.length > FIRST && (
        <Button aria-expanded={open} onClick={() => setOpen(!open)}>
          {open ? texts.fewerPeople : texts.allPeople(people.length)}
        </Button>
      )}
    </section>
  )
}
