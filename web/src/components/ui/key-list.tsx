import { commonTexts } from '@/lib/texts/common'
import styles from './key-list.module.css'
import { Shortcut } from './shortcut'

/** Commands with their keys. */
export function KeyList({ rows }: { rows: { label: string; keys?: string[] }[] }) {
  return (
    <dl className={styles.keys}>
      {rows.map(({ label, keys = [] }) => (
        <div key={label}>
          <dt>{label}</dt>
          {keys.map((one, i) => (
            <dd key={one}>
              {i > 0 && <span className={styles.or}>{commonTexts.or}</span>}
              <Shortcut keys={one} />
            </dd>
          ))}
        </div>
      ))}
    </dl>
  )
}
