import { useEffect } from 'react'
import { useStore } from '@/lib/store'
import { useDelayed } from '@/lib/use-delayed'
import type { Previews } from '../api/previews'
import styles from './seek-bar.module.css'

interface PreviewProps {
  previews: Previews
  time: number
  duration: number
}

/** A small picture of the film near a time, if that part is at home. */
export function Preview({ previews, time, duration }: PreviewProps) {
  const picture = useStore(previews.shown)
  // A pointer that only crosses the bar starts no work on a node.
  const wanted = useDelayed(true, 150)
  useEffect(() => {
    if (wanted) previews.show(time, duration)
  }, [wanted, previews, time, duration])
  useEffect(() => () => previews.hide(), [previews])
  return picture && <img className={styles.preview} src={picture} alt="" />
}
