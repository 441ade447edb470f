import { toast } from '@/components/ui/toast'
import { ROOT } from '@/config/paths'
import { downloadArchive, MOST_IN_ARCHIVE } from '@/lib/download'
import { call } from '@/lib/http'
import { commonTexts } from '@/lib/texts/common'
import { toastTexts } from '@/lib/texts/toasts'
import { nameOf } from '../core/item'
import { idsOf, onlyItem, type Target } from '../core/target'
import { folderById } from '../core/tree'
import type { Folder } from '@/lib/media-file'

/** Downloads the files of a target, and those in its folders, as one archive. */
export async function downloadAll(target: Target, known: Folder[]): Promise<void> {
  const { files, folders } = idsOf(target)
  for (const folder_id of folders) {
    if (files.length > MOST_IN_ARCHIVE) break
    const query = {
      folder_id,
      recursive: '1',
      hide_subtitles: '1',
      sort: 'name',
      fields: 'id',
    } as const
    files.push(...((await call('GET /api/files', { query })).ids ?? []))
  }
  const item = onlyItem(target)
  const name = item ? nameOf(item) : folderById(known, target.folder ?? ROOT)?.name
  if (files.length === 0) toast({ text: toastTexts.nothingToDownload })
  else if (files.length > MOST_IN_ARCHIVE)
    toast({ text: toastTexts.tooManyToDownload(MOST_IN_ARCHIVE), failure: true })
  else await downloadArchive(files, name ?? commonTexts.product)
}
