import { useQueryClient } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { Button } from '@/components/ui/button'
import { ErrorNotice } from '@/components/ui/notice'
import { errorWords } from '@/lib/error-words'
import { asSentence } from '@/lib/language/sentences'
import { commonTexts } from '@/lib/texts/common'
import { listTexts } from '@/lib/texts/library'
import { useDelayed } from '@/lib/use-delayed'
import { useRested } from '@/lib/use-rested'
import { refreshLibrary } from '@/lib/library-key'
import { LibrarySkeleton } from './library-skeleton'
import styles from './loaded.module.css'

/** The state of a query. */
export interface Source {
  data: unknown
  error: Error | null
}

/** What loads faster than this shows no skeleton. */
const SKELETON_AFTER = 150

export function isLoading(sources: Source[]): boolean {
  return sources.some(({ data }) => data === undefined) && sources.every(({ error }) => !error)
}

/**
 * Shows its children once all queries have data; until then a skeleton or the error. If the data is
 * there but could not be read again, a line above the children says so.
 */
export function Loaded({ sources, children }: { sources: Source[]; children: ReactNode }) {
  const client = useQueryClient()
  const slow = useDelayed(isLoading(sources), SKELETON_AFTER)
  const error = sources.find((source) => source.error)?.error
  const rested = useRested(error)
  const retry = () => void refreshLibrary(client)

  if (sources.some(({ data }) => data === undefined))
    return error ? <ErrorNotice error={error} onRetry={retry} /> : slow && <LibrarySkeleton />
  return (
    <>
      {error && (
        <div role="status" className={styles.stale}>
          <p>{`${asSentence(errorWords(error).title)} ${listTexts.stale}`}</p>
          <Button disabled={!rested} onClick={retry}>
            {commonTexts.tryAgain}
          </Button>
        </div>
      )}
      {children}
    </>
  )
}
