import { type ComponentProps, useLayoutEffect, useRef } from 'react'
import { classes } from '@/lib/classes'
import { preferences } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { showIn } from '../engine/elements'
import { player } from '../engine/player'
import styles from './picture.module.css'

/** The place where a film's element is shown. The element outlives it. */
export function Picture({
  media,
  className,
  ...rest
}: { media: HTMLMediaElement } & ComponentProps<'div'>) {
  const ref = useRef<HTMLDivElement>(null)
  const { subtitleSize, subtitleColour } = useStore(preferences)
  const { overlay } = useStore(player.film)
  useLayoutEffect(() => (ref.current ? showIn(ref.current, media) : undefined), [media])
  useLayoutEffect(() => {
    if (overlay) ref.current?.append(overlay)
    return () => overlay?.remove()
  }, [overlay])
  return (
    <div
      {...rest}
      ref={ref}
      className={classes(styles.picture, className)}
      data-size={subtitleSize}
      data-colour={subtitleColour}
    />
  )
}
