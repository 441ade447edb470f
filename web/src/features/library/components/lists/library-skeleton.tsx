import { Skeleton } from '@/components/ui/skeleton'
import { listTexts } from '@/lib/texts/library'
import styles from './library-skeleton.module.css'

/** The shape of a grid until its content is there. */
export function LibrarySkeleton() {
  return (
    <div role="status" aria-label={listTexts.loading} className={styles.grid}>
      {Array.from({ length: 8 }, (_, n) => (
        <div key={n} className={styles.card}>
          <Skeleton className={styles.frame} />
          <Skeleton className={styles.line} />
        </div>
      ))}
    </div>
  )
}
