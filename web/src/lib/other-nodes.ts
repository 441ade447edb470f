import { queryOptions } from '@tanstack/react-query'
import { call } from './http'
import { HOME, nodes } from './nodes'

const NOW_AND_THEN = 60_000

/** Asks the page's own node where the app can go on without it. */
export const otherNodesQuery = queryOptions({
  queryKey: ['other-nodes'],
  queryFn: async ({ signal }) => {
    if (nodes.here !== HOME) return null
    const [own, ...rest] = await call('GET /api/cluster', { signal })
    // The address of a node in another house may belong to any device in this one.
    const others = rest.filter((node) => node.site === own?.site)
    // Browsers let a page that came by https ask no other way.
    const fit = others.map((node) => node.url).filter((url) => url.startsWith(location.protocol))
    const pass = fit.length > 0 ? await call('POST /api/auth/pass', { signal }) : undefined
    nodes.know(fit, pass?.access_token)
    return fit
  },
  staleTime: NOW_AND_THEN,
  refetchInterval: NOW_AND_THEN,
})
