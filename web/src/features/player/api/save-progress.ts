import type { Schemas } from '@/lib/api.gen'
import { unreachable } from '@/lib/api-error'
import { call } from '@/lib/http'
import { readPreferences } from '@/lib/preferences'
import { shownViewer } from '@/lib/viewer'
import { Outbox } from '../core/outbox'

type Place = Schemas['SaveProgress']

const outboxes = new Map<string, Outbox<Place>>()

const keyOf = (id: number) => `${shownViewer.get()} ${id}`

/**
 * Saves how far a file was watched, now or when the server is back; the page may be left meanwhile.
 * While another viewer uses the browser, the report waits for the return of its own.
 */
export function saveProgress(id: number, place: Place): void {
  const [viewer, key] = [shownViewer.get(), keyOf(id)]
  const send = async (body: Place) => {
    if (viewer !== readPreferences().viewer) throw unreachable()
    await call('PUT /api/files/{id}/progress', { path: { id }, body, keepalive: true })
  }
  // The server does not save such a report, so it must not replace one that waits.
  if (place.keepalive) return void send(place).catch(() => undefined)
  const outbox = outboxes.get(key) ?? new Outbox(send)
  outboxes.set(key, outbox)
  outbox.put(place)
}

/**
 * Waits for the reports that are on their way, so that a file read after this resumes at the right
 * place. Those of other files count too, because the versions of a film share their place.
 */
export async function progressSaved(): Promise<void> {
  await Promise.all([...outboxes.values()].map((outbox) => outbox.flush()))
}
