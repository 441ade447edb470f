import type { Keep, Keepable } from '@/lib/keeps'
import { keepTexts } from '@/lib/texts/keeps'
import { episodeTexts } from '@/lib/texts/episodes'
import { fileOf, type Item } from './item'

export function keepableOf(item: Item): Keepable | undefined {
  const file = fileOf(item)
  // The film of a folder may be kept without the folder.
  if (item.type === 'folder' && (item.folder.kept || !file?.kept))
    return { folder_id: item.folder.id }
  if (item.type === 'series') return { series_key: item.series.key }
  if (item.type === 'work' && item.work.series_key) return { series_key: item.work.series_key }
  // A poster stands for its film, whichever version that has later.
  return file && { file_id: file.id, ...(item.type === 'work' && { one_version: true }) }
}

/** Returns what a keep names, to make it again. */
export function keepableIn(keep: Keep): Keepable {
  const { file_id, folder_id, series_key, season, list_id, one_version } = keep
  if (list_id !== undefined) return { list_id }
  if (file_id !== null) return { file_id, one_version }
  if (folder_id !== null) return { folder_id }
  return { series_key: series_key ?? '', season: season ?? undefined }
}

/** Returns the keep that names exactly this, and not the one of a folder or series that has it. */
export function findKeep(keeps: Keep[], wanted?: Partial<Keep>): Keep | undefined {
  if (wanted === undefined) return undefined
  const fields = ['file_id', 'folder_id', 'series_key', 'season'] as const
  return keeps.find((keep) => fields.every((field) => keep[field] === (wanted[field] ?? null)))
}

/** Reports whether a keep covers the item. Undefined for a work that is no film. */
export function isKept(item: Item): boolean | undefined {
  if (item.type === 'folder') return fileOf(item)?.kept === true || item.folder.kept
  return item.type === 'series' ? item.series.kept : fileOf(item)?.kept
}

/** Returns the name of a keep. Administrators get no names of what they may not see. */
export function keepName({ kind, name, season }: Keep): string {
  if (!name) return keepTexts.hidden[kind]
  return season === null ? name : `${name} · ${episodeTexts.season(season)}`
}
