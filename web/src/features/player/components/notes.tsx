import { X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { Button, IconButton } from '@/components/ui/button'
import { errorWords } from '@/lib/error-words'
import { formatTime } from '@/lib/format'
import type { MediaFile } from '@/lib/media-file'
import { playerTexts } from '@/lib/texts/player'
import type { Verdict } from '../core/verdict'
import { DownloadLink } from './download-link'
import styles from './notes.module.css'

/** Says that the film goes on where it was left. Goes away by itself. */
export function ResumeNote({ from, onRestart }: { from: number; onRestart: () => void }) {
  const [shown, setShown] = useState(true)
  useEffect(() => {
    const timer = setTimeout(() => setShown(false), 8_000)
    return () => clearTimeout(timer)
  }, [])
  if (!shown) return null
  return (
    <Note>
      <span>{playerTexts.resumedAt(formatTime(from))}</span>
      <Button
        onClick={() => {
          onRestart()
          setShown(false)
        }}
      >
        {playerTexts.startOver}
      </Button>
    </Note>
  )
}

/** Says what keeps the film, and that trying goes on. */
export function RetryNote({ why }: { why: unknown }) {
  return (
    <Note>
      <p className={styles.alone}>{playerTexts.willResume(errorWords(why).title)}</p>
    </Note>
  )
}

/** Says what is missing of a film that plays by half. */
export function VerdictNote({
  verdict,
  file,
  onClose,
}: {
  verdict: Verdict
  file: MediaFile
  onClose: () => void
}) {
  const { title, text } = playerTexts.verdict[verdict]
  return (
    <Note>
      <p className={styles.text}>
        <b>{title}.</b> {text}
      </p>
      <DownloadLink file={file}>{playerTexts.download}</DownloadLink>
      <IconButton label={playerTexts.close} onClick={onClose}>
        <X size={18} />
      </IconButton>
    </Note>
  )
}

function Note({ children }: { children: ReactNode }) {
  return (
    <div role="status" className={styles.note}>
      {children}
    </div>
  )
}
