import { setupTexts } from '@/lib/texts/admin/setup'

import styles from './setup.module.css'

/** What a restore has done, line by line. */
export function Report({ lines }: { lines: string[] }) {
  return (
    <ul className={styles.report} aria-label={setupTexts.report}>
      {lines.map((line, i) => (
        <li key={i} className={line.startsWith(' ') ? styles.detail : undefined}>
          {line}
        </li>
      ))}
    </ul>
  )
}
