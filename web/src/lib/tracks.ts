import { ROOT } from '@/config/paths'
import { plays } from './abilities'
import type { Schemas } from './api.gen'
import { call } from './http'
import { translatedName } from './language-name'
import type { MediaFile } from './media-file'
import { converts, type Plan } from './plan'
import { type FolderTracks, prefer, preferences, type TrackName } from './preferences'
import { trackTexts } from './texts/player'

export interface AudioTrack extends TrackName {
  number: number
  /** It is inside the film, and this browser has a decoder for it. */
  decoded: boolean
  /** It is decoded, or a node converts it. */
  playable: boolean
}

export const readTracks = ({ id }: MediaFile, signal: AbortSignal) =>
  call('GET /api/files/{id}/tracks', { path: { id }, signal })

/** The codecs that only some browsers decode. */
const RARE = ['ac3', 'eac3', 'dts', 'truehd'] as const

/** Returns the audio tracks of a film, each with a label of its own. */
export function audioTracksOf(tracks?: Schemas['Tracks'], plan?: Plan): AudioTrack[] {
  const all = (plan?.probe === 'done' ? plan : tracks)?.audio ?? []
  const labels: string[] = []
  return all.map(({ language, language_name, title, codec }, i) => {
    const name = translatedName(language, language_name)
    const words = [...new Set([name, title === language_name ? name : title])]
      .filter(Boolean)
      .join(' · ')
    const label = words === '' || labels.includes(words) ? trackTexts.numbered(words, i + 1) : words
    labels.push(label)
    const rare = RARE.find((word) => word === codec)
    const decoded = !plan?.audio[i]?.external && (rare === undefined || plays(rare))
    return { number: i, language, label, decoded, playable: decoded || converts(plan) }
  })
}

/** Returns what was chosen last for a film in the same folder. */
export function choiceFor(file: MediaFile): Partial<FolderTracks> {
  return preferences.get().tracks.find(({ folder }) => folder === (file.folder_id ?? ROOT)) ?? {}
}

const REMEMBERED_FOLDERS = 200

export const isOfSeries = (file: MediaFile) => file.work?.kind === 'series'

export const chooseAudio = (file: MediaFile, track: AudioTrack) =>
  choose(file, 'audio', track, { audio: track.number })

/**
 * Remembers a track: the server for the series of an episode, and this browser for the folder of
 * another film. null switches subtitles off, and undefined forgets the folder's choice.
 */
export async function choose(
  file: MediaFile,
  kind: 'audio' | 'subtitle',
  track: TrackName | null | undefined,
  body: Schemas['ChooseTracks'],
): Promise<void> {
  chooseForFolder(file, kind, isOfSeries(file) ? undefined : track)
  if (isOfSeries(file)) await call('PATCH /api/files/{id}/tracks', { path: { id: file.id }, body })
}

function chooseForFolder(file: MediaFile, kind: 'audio' | 'subtitle', track?: TrackName | null) {
  const folder = file.folder_id ?? ROOT
  const name = track && { language: track.language, label: track.label, forced: track.forced }
  const others = preferences.get().tracks.filter((one) => one.folder !== folder)
  const tracks = [{ ...choiceFor(file), folder, [kind]: name }, ...others]
  prefer({ tracks: tracks.slice(0, REMEMBERED_FOLDERS) })
}

/** Returns the track with the label of a choice, or else the first one in its language. */
export function findTrack<T extends TrackName>(tracks: T[], choice?: TrackName): T | undefined {
  return (
    tracks.find(({ label }) => label === choice?.label) ??
    tracks.find(({ language }) => language !== null && language === choice?.language)
  )
}

/** Returns the audio track that a plan has chosen, if it can be heard. */
export function plannedAudio(tracks: AudioTrack[], plan: Plan | undefined): AudioTrack | undefined {
  return tracks.find((track, i) => i === plan?.chosen_audio && track.playable)
}

/** Returns the audio track that a film plays with. A browser takes the first one that it can decode. */
export function chosenAudio(
  file: MediaFile,
  tracks: AudioTrack[],
  plan?: Plan,
): AudioTrack | undefined {
  const playable = tracks.filter((track) => track.playable)
  return findTrack(playable, choiceFor(file).audio) ?? plannedAudio(tracks, plan) ?? playable[0]
}
