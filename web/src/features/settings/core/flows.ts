import type { Schemas } from '@/lib/api.gen'

/** The counters of each node at one time. `at` is in ms. */
export interface Sample {
  at: number
  nodes: Pick<Schemas['NodeStatus'], 'id' | 'started_at' | 'served'>[]
}

/** Chunks arrive in bursts, so a rate is the mean of this time. */
const MEAN_MS = 10_000
const CHUNK_BYTES = 1024 * 1024

export function withSample(samples: Sample[], sample: Sample): Sample[] {
  return [...samples.filter(({ at }) => sample.at - at <= MEAN_MS), sample]
}

/** Returns the bytes a second that a node gets from a source. Its counters begin again when it restarts. */
export function inflow(samples: Sample[], id: string, source: 'telegram' | 'nodes'): number {
  const counts = samples.flatMap(({ at, nodes }) => {
    const node = nodes.find((one) => one.id === id)
    return node?.served ? { at, start: node.started_at, chunks: node.served[source] } : []
  })
  const last = counts.at(-1)
  const first = counts.find(({ start }) => start === last?.start)
  if (!first || !last || first.at === last.at || last.at !== samples.at(-1)?.at) return 0
  return (Math.max(0, last.chunks - first.chunks) * CHUNK_BYTES * 1_000) / (last.at - first.at)
}

export const sum = (numbers: number[]) => numbers.reduce((total, n) => total + n, 0)
