import { useLocation } from '@tanstack/react-router'
import { ChevronDown, ChevronUp } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { classes } from '@/lib/classes'
import styles from './settings-page.module.css'

interface EntryProps {
  title: string
  /** An address that ends with this hash shows the entry open. */
  hash: string
  className?: string
  children: ReactNode
}

/** A line that opens to show its settings. */
export function Entry({ title, hash, className, children }: EntryProps) {
  const linked = useLocation({ select: (location) => location.hash === hash })
  const [chosen, setChosen] = useState<boolean>()
  const open = chosen ?? linked
  const Icon = open ? ChevronUp : ChevronDown
  return (
    <section className={classes(styles.entry, className)}>
      <h2>
        <button
          type="button"
          className={styles.setting}
          aria-expanded={open}
          onClick={() => setChosen(!open)}
        >
          <span>{title}</span>
          <Icon size={20} aria-hidden="true" />
        </button>
      </h2>
      {open && children}
    </section>
  )
}
