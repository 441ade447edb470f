import { dehydrate, type DehydratedState, hydrate, type QueryClient } from '@tanstack/react-query'
import { del, get, set } from 'idb-keyval'
import { toasts } from '@/components/ui/toast'
import { meQuery } from '@/features/auth/api/me'
import { libraryKey } from '@/lib/library-key'
import { prefer, preferences } from '@/lib/preferences'
import { withDatabase } from '@/lib/with-database'

// The browser keeps a copy of the screens that were seen last, and shows it until the server has
// answered. The copy belongs to one person and one build of the app, and is deleted at logout.

const KEY = 'teleplay-library'
/** The address of this script changes with each build. */
const BUILD = import.meta.url
const MOST_QUERIES = 30
/** In ms: the app starts without the copy after this time; changes are saved together. */
const READ_WITHIN = 300
const SAVE_AFTER = 500

interface Copy {
  build: string
  state: DehydratedState
}

/** Puts the stored copy into the cache, marked as out of date, and keeps the copy current. */
export async function keepStoredCopy(client: QueryClient): Promise<void> {
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, READ_WITHIN))
  const copy = await Promise.race([withDatabase(() => get<Copy>(KEY)), late])
  if (copy?.build === BUILD) {
    hydrate(client, copy.state)
    void client.invalidateQueries()
  }

  const personNow = () => client.getQueryData(meQuery.queryKey)?.id
  let person = personNow()
  let timer: ReturnType<typeof setTimeout> | undefined
  client.getQueryCache().subscribe((event) => {
    const before = person
    person = personNow()
    if (person !== undefined && person !== preferences.get().searcher)
      prefer({ searches: [], searcher: person })
    if (before !== undefined && person !== before) {
      // The person has logged out, or somebody else has logged in, possibly in another tab.
      void withDatabase(() => del(KEY))
      prefer({ searches: [] })
      toasts.set([])
      if (person !== undefined) void client.resetQueries({ queryKey: libraryKey })
    } else if (event.type === 'updated' && event.action.type === 'success') {
      timer ??= setTimeout(() => {
        timer = undefined
        if (person !== undefined) void withDatabase(() => set(KEY, copyOf(client)))
      }, SAVE_AFTER)
    }
  })
}

function copyOf(client: QueryClient): Copy {
  const cache = client.getQueryCache()
  const newest = cache
    .findAll({ queryKey: libraryKey })
    .filter(({ state, meta }) => state.status === 'success' && meta?.stored !== false)
    .sort((a, b) => b.state.dataUpdatedAt - a.state.dataUpdatedAt)
  const kept = [...cache.findAll({ queryKey: meQuery.queryKey }), ...newest.slice(0, MOST_QUERIES)]
  const state = dehydrate(client, {
    shouldDehydrateQuery: (query) => kept.includes(query) && query.state.status === 'success',
    shouldDehydrateMutation: () => false,
  })
  return { build: BUILD, state }
}
