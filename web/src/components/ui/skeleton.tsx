import { classes } from '@/lib/classes'
import styles from './skeleton.module.css'

/** The shape of something that is on its way. */
export function Skeleton({ className }: { className?: string }) {
  return <div aria-hidden="true" className={classes(styles.skeleton, className)} />
}
