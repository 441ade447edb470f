import { queryOptions } from '@tanstack/react-query'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'
import { ask } from '@/lib/request'

/** The version of the Android app that this node offers. */
export const androidAppQuery = queryOptions({
  queryKey: ['settings', 'android-app'],
  queryFn: ({ signal }) => call('GET /api/app', { signal }),
  gcTime: 0,
})

/** Says whether Jellyfin's apps find a server at the page's address. Browsers log the answer "off" as an error. */
export const jellyfinAppsQuery = queryOptions({
  queryKey: ['settings', 'jellyfin-apps'],
  queryFn: async ({ signal }): Promise<'on' | 'off' | 'unserved'> => {
    try {
      const init = { signal, cache: 'no-store' } as const
      const { headers } = await ask('/jellyfin/System/Info/Public', init, { home: true })
      // An older node, or a proxy that does not know the path, sends the web app's page.
      return headers.get('Content-Type')?.includes('json') ? 'on' : 'unserved'
    } catch (error) {
      if (isNotFound(error)) return 'off'
      throw error
    }
  },
  gcTime: 0,
})

/** The address with HTTPS: null if there is none, and undefined on an older node, which has no add-on for Stremio. */
export const httpsOriginQuery = queryOptions({
  queryKey: ['settings', 'https-origin'],
  queryFn: ({ signal }): Promise<{ origin?: string | null }> =>
    call('GET /api/https', { signal }).catch((error: unknown) => {
      if (isNotFound(error)) return {}
      throw error
    }),
  gcTime: 0,
})
