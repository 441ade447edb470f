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
      // A proxy that does not know the path sends the web app's page.
      return headers.get('Content-Type')?.includes('json') ? 'on' : 'unserved'
    } catch (error) {
      if (isNotFound(error)) return 'off'
      throw error
    }
  },
  gcTime: 0,
})

/** The address with HTTPS: null if there is none. */
export const httpsOriginQuery = queryOptions({
  queryKey: ['settings', 'https-origin'],
  queryFn: ({ signal }) => call('GET /api/https', { signal }),
  gcTime: 0,
})
