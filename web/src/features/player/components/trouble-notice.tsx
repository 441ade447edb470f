import { Download, FilmIcon, RotateCw } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { Button } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { focusables } from '@/lib/focus'
import type { MediaFile } from '@/lib/media-file'
import { useTvLayout } from '@/lib/preferences'
import { photoTexts } from '@/lib/texts/photos'
import { externalTexts, playerTexts } from '@/lib/texts/player'
import { isUnplayable, type Trouble } from '../core/recovery'
import { DownloadLink } from './download-link'
import styles from './trouble-notice.module.css'

interface TroubleNoticeProps {
  trouble: Trouble
  /** What the server says about it. */
  advice?: string | null
  /** The server's own reason, which replaces the usual text. */
  reason?: string
  file: MediaFile
  onRetry?: () => void
  onVLC?: () => void
}

/** Why a file cannot be shown, and what to do. The player stays. */
export function TroubleNotice({
  trouble,
  advice,
  reason,
  file,
  onRetry,
  onVLC,
}: TroubleNoticeProps) {
  const exists = isUnplayable(trouble)
  const isPhotoOnTv = useTvLayout() && file.file_type === 'image'
  const { title, text } = wordsFor(trouble, file)
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (ref.current) focusables(ref.current)[0]?.focus()
  }, [])
  return (
    <div ref={ref} className={styles.cover}>
      <Notice
        role="alert"
        icon={<FilmIcon size={30} />}
        title={title}
        actions={
          <>
            {exists && onVLC && (
              <Button look="primary" onClick={onVLC}>
                {externalTexts.vlc}
              </Button>
            )}
            {exists && !isPhotoOnTv && (
              <DownloadLink file={file}>
                <Download size={18} aria-hidden="true" />
                {playerTexts.download}
              </DownloadLink>
            )}
            {onRetry && (
              <Button onClick={onRetry}>
                <RotateCw size={18} aria-hidden="true" />
                {playerTexts.tryAgain}
              </Button>
            )}
          </>
        }
      >
        {reason ?? text} {advice}
      </Notice>
    </div>
  )
}

function wordsFor(trouble: Trouble, file: MediaFile) {
  if (isUnplayable(trouble) && file.file_type === 'image') return photoTexts.notShown
  if (trouble === 'missing' && file.attached) return playerTexts.postDeleted
  return playerTexts.trouble[trouble]
}
