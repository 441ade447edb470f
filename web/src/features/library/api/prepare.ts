import { call } from '@/lib/http'
import type { MediaFile } from '@/lib/media-file'

/** Somebody who rests on a card for so long will probably press it. */
const RESTS_FOR = 300

let timer: ReturnType<typeof setTimeout> | undefined
let last: number | undefined

/** Lets the node fetch the start of a film if the pointer or the focus stays on its card. */
export function prepareSoon(file: MediaFile | undefined): void {
  clearTimeout(timer)
  if (file?.file_type !== 'video' || file.id === last) return
  timer = setTimeout(() => {
    last = file.id
    // The film also plays without this, only later.
    call('POST /api/files/{id}/prepare', { path: { id: file.id } }).catch(() => undefined)
  }, RESTS_FOR)
}
