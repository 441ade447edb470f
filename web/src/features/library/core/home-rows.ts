import { cardTitles, type MediaFile, type PathOf } from '@/lib/media-file'
import { type Entry, fileEntry, type Offer, type Series, seriesEntry, workEntry } from './item'
import { titleWithWork, type Work } from './work'

/** A row of Home has so many cards at most. */
export const ROW_LENGTH = 20

export function fileEntries(files: MediaFile[], labelOf = titleWithWork, pathOf?: PathOf): Entry[] {
  const titles = cardTitles(
    files.map((file) => ({ ...file, label: labelOf(file) })),
    pathOf,
  )
  return files.map((file, i) => fileEntry(file, titles[i]))
}

/** Returns cards that show a length and a plot instead of a size and a date. */
export function watchEntries(
  files: MediaFile[],
  labelOf = titleWithWork,
  pathOf?: PathOf,
): Entry[] {
  return fileEntries(files, labelOf, pathOf).map((entry, i) => ({
    ...entry,
    plot: files[i]?.plot ?? '',
  }))
}

/** Returns the cards of Continue watching or of Next up. */
export function offerEntries(files: MediaFile[], offer: Offer): Entry[] {
  return watchEntries(files).map((entry, i) => ({
    ...entry,
    // The card of a part is named after that part.
    item: { ...entry.item, offer, whole: !files[i]?.work?.part },
  }))
}

/** Returns the cards of the albums with music, or of the audiobooks. */
export function albumEntries(albums: Work[] | undefined, of: 'music' | 'books'): Entry[] {
  return (albums ?? []).filter(({ book }) => of === (book ? 'books' : 'music')).map(workEntry)
}

/** Returns the cards of new files. Several new episodes of one series are one card. */
export function recentEntries(files: MediaFile[], all: Series[]): Entry[] {
  const listed = new Set(files.map((file) => file.id))
  const seriesOf = new Map<number, Series>()
  for (const series of all) {
    const episodes = series.file_ids.filter((id) => listed.has(id))
    if (episodes.length > 1) for (const id of episodes) seriesOf.set(id, series)
  }
  const entries = fileEntries(files).map((entry, i) => {
    const series = seriesOf.get(files[i]?.id ?? 0)
    return series ? seriesEntry(series) : entry
  })
  return [...new Map(entries.map((entry) => [entry.key, entry])).values()]
}

/** Returns the cards of some files at home and of the other series there, the kept ones first. */
export function atHomeEntries(files: MediaFile[], all: Series[]): Entry[] {
  const listed = new Map(files.map((file) => [file.id, file]))
  const others = all.filter(({ file_ids }) => !file_ids.some((id) => listed.has(id)))
  const entries = [...recentEntries([...listed.values()], all), ...others.map(seriesEntry)]
  const isKept = ({ item }: Entry) =>
    item.type === 'series'
      ? item.series.kept || item.series.file_ids.some((id) => listed.get(id)?.kept)
      : item.type === 'file' && item.file.kept
  return [...entries.filter(isKept), ...entries.filter((entry) => !isKept(entry))]
}
