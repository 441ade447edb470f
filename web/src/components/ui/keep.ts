import type { QueryClient } from '@tanstack/react-query'
import { formatSize } from '@/lib/format'
import { keepHere } from '@/lib/keeps'
import type { MediaFile } from '@/lib/media-file'
import { keepTexts } from '@/lib/texts/keeps'
import { toast, toastError } from './toast'

/** Keeps a file at home and says so, or says why it is refused. */
export function keepFile(client: QueryClient, file: MediaFile): Promise<void> {
  return keepHere(client, { file_id: file.id }).then(
    ({ size }) => toast({ text: keepTexts.started(file.label, formatSize(size)) }),
    toastError,
  )
}
