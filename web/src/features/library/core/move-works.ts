import { ROOT } from '@/config/paths'
import type { Folder } from '@/lib/media-file'
import { isNamedAfter, type Item } from './item'
import { pathTo } from './tree'
import type { WorkDetails } from './work'

/**
 * Returns what moves when a work is moved: its own folder, or else its files. It returns undefined if these are in several
 * folders, because the names of the folders may decide their seasons or discs.
 */
export function itemsToMove(work: WorkDetails, folders: Folder[]): Item[] | undefined {
  const parents = new Set(work.files.map((file) => file.folder_id ?? ROOT))
  const paths = [...parents].map((id) => pathTo(folders, id) ?? [])
  const folder = paths[0]?.find(
    (one) =>
      one.total_count === work.files.length &&
      isNamedAfter(one, work) &&
      paths.every((path) => path.includes(one)),
  )
  if (folder) return [{ type: 'folder', folder }]
  return parents.size === 1 ? work.files.map((file) => ({ type: 'file', file })) : undefined
}
