import { ROOT } from '@/config/paths'
import type { Folder, MediaFile } from '@/lib/media-file'
import type { What } from '@/lib/texts/values'
import { type Item, nameOf, parentOf } from './item'
import { pathTo } from './tree'

/** What a command acts on: one card, or a selection. */
export interface Target {
  items: Item[]
  /** Selected files whose page has not been loaded. */
  unloaded: number[]
  /** The files of the works among the items, and the other versions of episodes, once they are read. */
  files?: number[]
  /** The folder that has all of them, if the list knows it. */
  folder?: number
  /** These files stay in place of the deleted ones, so the server checks them first. Subtitles stay, too. */
  survivors?: number[]
}

/** The ids that the server needs. A series stands for its episodes. */
export interface Ids {
  files: number[]
  folders: number[]
}

export function idsOf({ items, unloaded, files: ofWorks = [] }: Target): Ids {
  const files = items.flatMap((item) => {
    if (item.type === 'series') return item.series.file_ids
    return item.type === 'file' ? [item.file.id] : []
  })
  return {
    files: [...new Set([...files, ...ofWorks, ...unloaded])],
    folders: items.flatMap((item) => (item.type === 'folder' ? [item.folder.id] : [])),
  }
}

export const workIdsOf = ({ items }: Target) =>
  items.flatMap((item) => (item.type === 'work' ? item.work.id : []))

export function sizeOf(target: Target): number {
  return target.items.length + target.unloaded.length
}

/** Returns the item, if the target is exactly one. */
export function onlyItem(target: Target | undefined): Item | undefined {
  return target && sizeOf(target) === 1 ? target.items[0] : undefined
}

export function onlyFile(target: Target | undefined): MediaFile | undefined {
  const item = onlyItem(target)
  return item?.type === 'file' ? item.file : undefined
}

/** Returns what a sentence says of a target: its name, or the number of its items. `folders` are those that were found. */
export function describe(target: Target, missing: number[] = [], folders?: number[]): What {
  const item = onlyItem(target)
  if (item) return item.type === 'file' && target.files?.length ? item.file.label : nameOf(item)
  const gone = new Set(missing)
  const files = target.items.flatMap((one) => (one.type === 'file' ? one.file.id : []))
  const goneFolders = folders ? idsOf(target).folders.length - folders.length : 0
  return (
    sizeOf(target) -
    goneFolders -
    [...files, ...target.unloaded].filter((id) => gone.has(id)).length
  )
}

/** Returns the one folder that has all of the target; undefined if there are several. */
export function originOf(target: Target): number | undefined {
  if (target.folder !== undefined || target.unloaded.length > 0) return target.folder
  const parents = new Set(target.items.map(parentOf))
  return parents.size === 1 ? [...parents][0] : undefined
}

/** Returns a function that reports whether the target may be moved into a folder. */
export function mayMoveTo(target: Target, folders: Folder[]): (id: number) => boolean {
  const origin = originOf(target)
  const moved = new Set(idsOf(target).folders)
  return (id) => {
    if (id === origin) return false
    if (id === ROOT) return true
    const path = pathTo(folders, id)
    if (path === undefined || path.at(-1)?.access === 'view') return false
    return !path.some((folder) => moved.has(folder.id))
  }
}

/** Returns the files of a target that has only loaded files of this type. */
export function onlyFilesOf(
  type: MediaFile['file_type'],
  target?: Target,
): MediaFile[] | undefined {
  const files = target?.items.flatMap((item) =>
    item.type === 'file' && item.file.file_type === type ? item.file : [],
  )
  return target && files?.length === sizeOf(target) ? files : undefined
}
