import type { Schemas } from './api.gen'

export type MediaFile = Schemas['File']
export type Folder = Schemas['Folder']

/** The title in the tags of a song, or else the label of the file. */
export const titleOf = (file: MediaFile) => file.song?.title ?? file.label

export const isBook = (file: MediaFile | undefined) => file?.work?.book === true

export const isPlaylistFile = (file: MediaFile) => /\.m3u8?$/i.test(file.file_name)

export const isCueSheet = (file: MediaFile) => /\.cue$/i.test(file.file_name)

export const isPlayable = (file: MediaFile) => /video|audio/.test(file.file_type)

/** Reports whether Telegram no longer has the file. */
export const isGone = (file: MediaFile) => file.where === 'gone'

/** Reports whether only the disks at home still have the file, and may send it again. */
export const isLastCopy = (file: MediaFile) => file.last_copy === true

/** Reports whether neither Telegram nor the disks at home can give the file now. */
export const isUnavailable = (file: MediaFile) => file.unplayable === true

/** The picture in a song, or else the cover of its album. */
export const coverOf = (file: MediaFile) => file.thumbnail_url ?? file.work?.cover_url ?? null

/** The songs of an album. If it has no cover, the picture in one of them stands for it. */
export function songsOf(album: { files: MediaFile[]; thumbnail_url: string | null }): MediaFile[] {
  const cover_url = album.thumbnail_url ?? undefined
  return album.files.flatMap((file) =>
    file.work?.role === 'song' ? { ...file, work: { cover_url, ...file.work } } : [],
  )
}

type Named = Pick<MediaFile, 'label' | 'file_name'> & Partial<Pick<MediaFile, 'folder_id'>>

/** Returns the names of the folders from the top down to one; undefined while they are not known. */
export type PathOf = (folder: number | null | undefined) => string[] | undefined

/**
 * The names that the cards of a list show. Files with the same label also show the words in which their file names
 * differ, or else their folders. If that does not tell them apart, they show their file names, and equal file names
 * are numbered.
 */
export function cardTitles(files: Named[], pathOf?: PathOf): string[] {
  let titles = files.map((file) => file.label)
  const better: ((same: Named[]) => string[])[] = [
    withDifferingWords,
    (same) => {
      const places = differingFolders(same.map((file) => pathOf?.(file.folder_id)))
      return same.map((file, i) =>
        [titles[files.indexOf(file)], places[i]].filter(Boolean).join(' · '),
      )
    },
    (same) => same.map((file) => file.file_name),
    (same) => same.map((file, i) => `${file.file_name} (${i + 1})`),
  ]
  for (const titlesOf of better) {
    const chosen = new Map<Named, string | undefined>()
    for (const same of withSameTitle(files, titles)) {
      const theirs = titlesOf(same)
      same.forEach((file, i) => chosen.set(file, theirs[i]))
    }
    titles = files.map((file, i) => chosen.get(file) ?? titles[i] ?? '')
  }
  return titles
}

/** Returns the highest folder of each path that not all paths have. For an attached channel, that is its own folder. */
function differingFolders(paths: (string[] | undefined)[]): (string | undefined)[] {
  if (paths.includes(undefined)) return []
  return paths.map((path) => path?.find((name, i) => paths.some((other) => other?.[i] !== name)))
}

/** The groups of two or more files whose titles look the same. */
function withSameTitle(files: Named[], titles: string[]): Named[][] {
  const groups = new Map<string, Named[]>()
  files.forEach((file, i) => {
    const shown = (titles[i] ?? '').normalize().replace(/\s+/g, ' ')
    const group = groups.get(shown) ?? []
    group.push(file)
    groups.set(shown, group)
  })
  return [...groups.values()].filter((group) => group.length > 1)
}

/** For each file, its label and the first words of its file name that not all of these files have. */
function withDifferingWords(files: Named[]): string[] {
  const wordsOf = (file: Named) => file.file_name.normalize().split(/[\s._()[\]{}]+/)
  const common = files.map(wordsOf).reduce((a, b) => a.filter((word) => b.includes(word)))
  return files.map((file) => {
    const own = wordsOf(file).filter((word) => /[^-]/.test(word) && !common.includes(word))
    return own.length > 0 ? `${file.label} · ${own.slice(0, 3).join(' ')}` : file.label
  })
}

/** How much of it was watched, 0 to 1; undefined where there is nothing to show. */
export function watchedPart(
  file: Pick<MediaFile, 'duration' | 'last_pos' | 'completed' | 'start_at'>,
): number | undefined {
  // In a second viewing, the file is watched and has a place.
  if (file.start_at > 0 && file.duration) return Math.min(1, file.start_at / file.duration)
  if (file.completed) return 1
  if (!file.last_pos || !file.duration) return undefined
  return Math.min(1, file.last_pos / file.duration)
}
