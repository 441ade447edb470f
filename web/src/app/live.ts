import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { LiveLibrary } from '@/features/library/api/live'
import { type LiveEvents, openLive } from '@/lib/events'
import { read } from '@/lib/http'
import { otherNodesQuery } from '@/lib/other-nodes'

/** Keeps the screens true while somebody is logged in, and says why it cannot. */
export function useLive() {
  const client = useQueryClient()
  const [connected, setConnected] = useState(true)
  const [refused, setRefused] = useState<unknown>()
  useQuery(otherNodesQuery)

  useEffect(() => {
    const library = new LiveLibrary(client)
    const news: { [K in keyof LiveEvents]: (data: LiveEvents[K]) => void } = {
      file: () => library.onChange(),
      folder: () => library.onChange(),
      progress: () => library.onChange(),
      session: () => void client.invalidateQueries({ queryKey: ['me'] }),
      resync: () => void client.invalidateQueries(),
    }
    const close = openLive({
      listen: (signal) => read('/api/events', signal),
      onConnected: setConnected,
      onRefused: setRefused,
      onEvent: (kind, data) => news[kind](data),
    })
    return () => {
      library.stop()
      close()
    }
  }, [client])

  return { connected, refused }
}
