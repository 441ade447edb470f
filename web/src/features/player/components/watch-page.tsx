import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { FileX, LoaderCircle } from 'lucide-react'
import type { ReactNode } from 'react'
import { buttonClass } from '@/components/ui/button'
import { ErrorNotice, Notice } from '@/components/ui/notice'
import { paths, ROOT } from '@/config/paths'
import { isNotFound } from '@/lib/api-error'
import { playerTexts } from '@/lib/texts/player'
import { useDelayed } from '@/lib/use-delayed'
import { fileQuery } from '../api/file'
import { BackLink } from './back-link'
import { DocumentStage } from './document-stage'
import { ImageStage } from './image-stage'
import { MediaStage } from './media-stage'
import styles from './watch-page.module.css'

interface WatchPageProps {
  id: number
  /** The second at which a film or a song starts, instead of the saved position. */
  startAt?: number
}

/** One file, shown as its kind is shown. */
export function WatchPage({ id, startAt }: WatchPageProps) {
  const file = useQuery(fileQuery(id))
  // An older answer would resume at an older place.
  const fresh = file.isFetchedAfterMount ? file.data : undefined
  const slow = useDelayed(fresh === undefined && !file.isError, 150)

  if (fresh === undefined)
    return (
      // With its own key, the screen of an error gets its own first focus.
      <Waiting key={file.status} busy={!slow && !file.isError}>
        {file.isError ? (
          isNotFound(file.error) ? (
            <Notice
              role="alert"
              heading="h1"
              icon={<FileX size={30} />}
              title={playerTexts.trouble.gone.title}
              actions={
                <Link
                  to={paths.library}
                  className={buttonClass({ look: 'primary' })}
                  data-first-focus
                >
                  {playerTexts.toLibrary}
                </Link>
              }
            >
              {playerTexts.trouble.gone.text}
            </Notice>
          ) : (
            <ErrorNotice heading="h1" error={file.error} onRetry={() => void file.refetch()} />
          )
        ) : (
          slow && (
            <LoaderCircle
              size={48}
              className={styles.spinner}
              role="img"
              aria-label={playerTexts.loading}
            />
          )
        )}
      </Waiting>
    )
  switch (fresh.file_type) {
    case 'image':
      return <ImageStage key={id} file={fresh} />
    case 'document':
      return <DocumentStage key={id} file={fresh} />
    default:
      return <MediaStage key={`${id} ${startAt}`} file={fresh} startAt={startAt} />
  }
}

function Waiting({ busy, children }: { busy: boolean; children: ReactNode }) {
  return (
    <main className={styles.waiting} data-cinema aria-busy={busy}>
      <div className={styles.back}>
        <BackLink folder={ROOT} />
      </div>
      {children}
    </main>
  )
}
