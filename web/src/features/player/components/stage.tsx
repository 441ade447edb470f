import type { ComponentProps, ReactNode } from 'react'
import { ROOT } from '@/config/paths'
import { codeOf, namesInWork } from '@/lib/episodes'
import { formatTaken } from '@/lib/format'
import { joinFacts } from '@/lib/language/lists'
import { type MediaFile, titleOf } from '@/lib/media-file'
import { playerTexts } from '@/lib/texts/player'
import { headingOf } from '../core/episodes'
import { BackLink } from './back-link'
import styles from './stage.module.css'

interface StageProps extends Pick<
  ComponentProps<'main'>,
  'onPointerDownCapture' | 'onMouseDownCapture' | 'onClickCapture' | 'onClick'
> {
  file: MediaFile
  children: ReactNode
  /** The frame around the picture is out of the way. */
  bare?: boolean
}

/** The dark room that a file is shown in, with its name and the way back. */
export function Stage({ file, children, bare, ...handlers }: StageProps) {
  const title = file.file_type === 'video' ? headingOf(file) : titleOf(file)
  return (
    <main className={styles.stage} data-cinema data-bare={bare} {...handlers}>
      <title>{playerTexts.pageTitle(title)}</title>
      <header className={styles.top} data-covers-each>
        <BackLink folder={file.folder_id ?? ROOT} />
        <div className={styles.name}>
          <h1 className={styles.title} dir="auto">
            {title}
          </h1>
          <p className={styles.facts}>{joinFacts(factsOf(file))}</p>
        </div>
      </header>
      {children}
    </main>
  )
}

function factsOf(file: MediaFile): string[] {
  const tags = [file.song?.artist, file.work?.book ? file.work.title : file.song?.album].filter(
    (tag) => typeof tag === 'string',
  )
  if (tags.length > 0) return tags
  const taken = file.work || file.taken_at === null ? [] : [formatTaken(file.taken_at, true)]
  if (file.file_type !== 'video') return taken
  const shown = codeOf(file) ? '' : file.label
  return [...taken, ...namesInWork(file).filter((name) => !shown.includes(name))]
}
