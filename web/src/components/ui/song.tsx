import type { ReactNode } from 'react'
import { formatTime } from '@/lib/format'
import { type MediaFile, titleOf } from '@/lib/media-file'
import { KindIcon } from './kind-icon'
import { Poster } from './poster'
import styles from './song.module.css'

/** `size` is that of the icon which stands for a missing cover. */
export function SongCover({ file, size }: { file: MediaFile; size: number }) {
  return (
    <Poster
      src={file.thumbnail_url}
      placeholder={file.placeholder}
      seed={file.id}
      icon={<KindIcon kind="audio" size={size} />}
      sizes="360px"
    />
  )
}

interface SongRowProps {
  file: MediaFile
  number: number
  current: boolean
  onPlay: () => void
  /** The button at the end. */
  children: ReactNode
}

export function SongRow({ file, number, current, onPlay, children }: SongRowProps) {
  return (
    <li className={styles.song} aria-current={current || undefined}>
      <button type="button" className={styles.play} data-item onClick={onPlay}>
        <span className={styles.quiet}>{number}</span>
        <span className={styles.name}>
          <bdi>{titleOf(file)}</bdi> <bdi className={styles.quiet}>{file.song?.artist}</bdi>
        </span>
        <span className={styles.quiet}>{file.duration !== null && formatTime(file.duration)}</span>
      </button>
      {children}
    </li>
  )
}
