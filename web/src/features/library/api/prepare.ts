import { useEffect } from 'react'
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

/** Lets the node fetch the start of the film that a page offers first. */
export function usePrepared(file: MediaFile | null | undefined): void {
  const id = file?.file_type === 'video' ? file.id : undefined
  useEffect(() => {
    if (id === undefined) return
    const request = { path: { id }, body: { on_page: true } }
    const send = () => void call('POST /api/files/{id}/prepare', request).catch(() => undefined)
    const rested = setTimeout(send, RESTS_FOR)
    return () => clearTimeout(rested)
  }, [id])
}
