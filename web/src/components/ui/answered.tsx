import type { UseQueryResult } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { commonTexts } from '@/lib/texts/common'
import { useDelayed } from '@/lib/use-delayed'
import { ErrorNotice } from './notice'

interface AnsweredProps<T> {
  query: UseQueryResult<T>
  children: (data: T) => ReactNode
}

/** Shows the answer of a query, or that it is loading, or why it has failed. */
export function Answered<T>({ query, children }: AnsweredProps<T>) {
  const slow = useDelayed(query.isPending, 150)
  if (query.data !== undefined) return children(query.data)
  if (query.isError) return <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />
  return slow && <p role="status">{commonTexts.loading}</p>
}
