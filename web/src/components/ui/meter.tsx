import styles from './meter.module.css'

/** A thin bar that shows a part of a whole, from 0 to 1. */
export function Meter({ label, part }: { label: string; part: number }) {
  const percent = Math.floor(Math.min(1, part || 0) * 100)
  return (
    <div role="progressbar" aria-label={label} aria-valuenow={percent} className={styles.meter}>
      <div style={{ width: `${percent}%` }} />
    </div>
  )
}
