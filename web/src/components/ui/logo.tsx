import { commonTexts } from '@/lib/texts/common'
import styles from './logo.module.css'
import mark from './mark.svg?inline'

/** The mark and the name. */
export function Logo() {
  return (
    <span className={styles.logo}>
      <img src={mark} alt="" width={30} height={30} />
      <span>{commonTexts.product}</span>
    </span>
  )
}
