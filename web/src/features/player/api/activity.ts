import { nodes } from '@/lib/nodes'
import { search } from '@/lib/request'
import type { Activity } from '../core/activity'

/** It also works while the page closes. Nobody reads the answer. */
export function reportActivity(id: number, ticket: string | undefined, state: Activity): void {
  navigator.sendBeacon(`${nodes.here}/api/files/${id}/playing${search({ ticket, state })}`)
}
