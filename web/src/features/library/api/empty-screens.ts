import { useQueries, useQuery } from '@tanstack/react-query'
import { ROOT } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { isWatchOnly } from '@/lib/viewer'
import { filesQuery } from './files'
import { newWorksQuery } from './works'

const KINDS = [
  ['films', 'film'],
  ['series', 'series'],
  ['music', 'album'],
] as const

const firstPhotoQuery = filesQuery({ photos: '1', folder_id: ROOT, recursive: '1', per_page: 1 })

/** Returns the screens that have nothing for a login that can only watch. Other people learn there how to add something. */
export function useEmptyScreens(me: Schemas['User'] | undefined): string[] {
  const enabled = me !== undefined && isWatchOnly(me)
  const works = useQueries({
    queries: KINDS.map(([, kind]) => ({ ...newWorksQuery(kind), enabled })),
  })
  const photos = useQuery({ ...firstPhotoQuery, enabled })
  if (!enabled) return []
  const empty = KINDS.filter((_, i) => works[i]?.data?.length === 0).map(([screen]) => screen)
  return photos.data?.total === 0 ? [...empty, 'photos'] : empty
}
