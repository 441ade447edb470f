import { Meter } from '@/components/ui/meter'
import { isComplete, type Keep } from '@/lib/keeps'
import { keepName } from '../../core/keeps'
import styles from './keeps.module.css'

/** The bar of an incomplete keep, and what holds it up. */
export function KeepMeter({ keep }: { keep: Keep }) {
  return (
    <>
      {!isComplete(keep) && <Meter label={keepName(keep)} part={keep.stored / keep.size} />}
      {keep.problem && <div className={styles.problem}>{keep.problem}</div>}
    </>
  )
}
