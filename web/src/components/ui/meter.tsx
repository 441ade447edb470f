import styles from './meter.module.css'

interface MeterProps {
  label: string
  part: number
  /** The progress of a film or a book runs like its timeline, in all languages. */
  dir?: 'ltr'
}

/** A thin bar that shows a part of a whole, from 0 to 1. */
export function Meter({ label, part, dir }: MeterProps) {
  const percent = Math.floor(Math.min(1, part || 0) * 100)
  return (
    <div
      role="progressbar"
      aria-label={label}
      aria-valuenow={percent}
      className={styles.meter}
      dir={dir}
    >
      <div style={{ width: `${percent}%` }} />
    </div>
  )
}
