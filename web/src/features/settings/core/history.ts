import type { Schemas } from '@/lib/api.gen'

/** The figures of the whole cluster at one time. */
export interface Sample {
  at: number
  streams: number
  /** Chunks of 1 MB per second since the sample before. */
  cache: number
  telegram: number
  /** The counters of each node that has reported. */
  served: Partial<Record<string, Schemas['NodeStatus']['served']>>
}

export const SAMPLES = 60

/** Adds a sample. `at` is in ms. A node that has just joined or restarted does not count in the rates. */
export function withSample(history: Sample[], { nodes }: Schemas['Status'], at: number): Sample[] {
  const before = history.at(-1)
  const rate = (...sources: ('memory' | 'disk' | 'telegram')[]) =>
    nodes.reduce((sum, { id, served }) => {
      const earlier = before?.served[id]
      if (!before || !earlier || !served) return sum
      const chunks = sources.reduce((n, source) => n + served[source] - earlier[source], 0)
      return sum + (1_000 * Math.max(0, chunks)) / (at - before.at)
    }, 0)
  const sample = {
    at,
    streams: nodes.reduce((sum, { streams = 0 }) => sum + streams, 0),
    cache: rate('memory', 'disk'),
    telegram: rate('telegram'),
    served: Object.fromEntries(nodes.map(({ id, served }) => [id, served])),
  }
  return [...history, sample].slice(-SAMPLES)
}
