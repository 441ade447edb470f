import { useEffect } from 'react'
import { nodes } from '@/lib/nodes'
import { isBusy } from '@/lib/running'

/**
 * Loads the page again when a node has joined that it may not ask yet. That happens while nobody
 * sees the page, and never while it plays or uploads something, or has a dialog open.
 */
export function useFreshPage() {
  useEffect(() => {
    const refresh = async () => {
      if (!document.hidden || isBusy()) return
      if (nodes.outdated) await nodes.look()
      if (nodes.outdated && !nodes.away) location.reload()
    }
    const onChange = () => void refresh()
    document.addEventListener('visibilitychange', onChange)
    return () => document.removeEventListener('visibilitychange', onChange)
  }, [])
}
