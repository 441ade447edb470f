import { keyCaps } from '@/lib/keys'
import { commonTexts } from '@/lib/texts/common'
import styles from './shortcut.module.css'

/** The keys of a shortcut. `decorative` hides them from screen readers. */
export function Shortcut({ keys, decorative }: { keys: string; decorative?: boolean }) {
  return (
    <span className={styles.keys} aria-hidden={decorative} dir="ltr">
      {keyCaps(keys).map((cap, i) => (
        <kbd key={i}>{cap === 'Space' ? commonTexts.spaceKey : cap}</kbd>
      ))}
    </span>
  )
}
