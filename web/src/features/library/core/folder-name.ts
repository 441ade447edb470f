import type { Folder } from '@/lib/media-file'
import { screenNames } from '@/lib/texts/common'
import { pathTo } from './tree'

/** Returns a folder's name with those of the folders above it: "Series / Dark". */
export function fullName(folders: Folder[], id: number): string {
  const names = pathTo(folders, id)?.map((folder) => folder.name) ?? []
  return names.length > 0 ? names.join(' / ') : screenNames.library
}
