import { codeOf, seasonOf } from '@/lib/episodes'
import { isUnavailable, type MediaFile } from '@/lib/media-file'

export const isEpisode = ({ work }: MediaFile) =>
  work?.kind === 'series' && ['episode', 'special', 'part', 'version'].includes(work.role)

/** Returns the series and the number of an episode, or else the label of a film. */
export function headingOf(file: MediaFile): string {
  const code = codeOf(file)
  return file.work && code ? `${file.work.title} · ${code}` : file.label
}

/** Returns one file for each episode: the one that plays, or else its first version that can play. */
export function episodesOf(files: MediaFile[], playing: number): MediaFile[] {
  const chosen = new Map<string, MediaFile>()
  for (const file of files.filter(isEpisode)) {
    const key = [seasonOf(file), codeOf(file) || file.id, file.work?.part].join()
    const other = chosen.get(key)
    if (!other || file.id === playing || (isUnavailable(other) && other.id !== playing))
      chosen.set(key, file)
  }
  return [...chosen.values()]
}

/** Reports whether a file continues the film or the episode before it. */
export const isLaterPart = ({ work }: MediaFile) => (work?.part ?? 0) > 1
