import type { QueryClient } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { HOME, nodes } from '@/lib/nodes'
import { otherNodesQuery } from '@/lib/other-nodes'

/** Lets the app and its player use another node, as they would after a failure. */
export async function goToNode(client: QueryClient, url: string): Promise<void> {
  await client.query(otherNodesQuery) // the login for other nodes
  nodes.be(url === location.origin ? HOME : url)
}

/** Goes to the running node whose name follows that of the present one. */
export async function goToNextNode(client: QueryClient, stopped?: string): Promise<void> {
  const [here, ...others] = await call('GET /api/cluster', {})
  const running = others
    .filter(({ name }) => name !== stopped)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
  const next = running.find(({ name }) => name > (here?.name ?? '')) ?? running[0]
  if (next) await goToNode(client, next.url)
}

/** Returns the name of the node that the app is with. */
export async function nameOfNode(signal: AbortSignal): Promise<string> {
  const [here] = await call('GET /api/cluster', { signal })
  return here?.name ?? ''
}
