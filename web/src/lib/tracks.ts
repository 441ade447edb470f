import { ROOT } from '@/config/paths'
import type { Schemas } from './api.gen'
import { call } from './http'
import type { MediaFile } from './media-file'
import { type FolderTracks, prefer, preferences, type TrackName } from './preferences'
import { trackTexts } from './texts/player'

export type Subtitle = Schemas['Subtitle']

export interface AudioTrack extends TrackName {
  /** This browser has a decoder for it. */
  playable: boolean
}

export const readSubtitles = ({ id }: MediaFile, signal: AbortSignal) =>
  call('GET /api/files/{id}/subtitles', { path: { id }, signal })

export const readTracks = ({ id }: MediaFile, signal: AbortSignal) =>
  call('GET /api/files/{id}/tracks', { path: { id }, signal })

/** The codecs that only some browsers decode, by the names under which a browser is asked. */
const RARE: Partial<Record<string, string>> = {
  ac3: 'ac-3',
  eac3: 'ec-3',
  dts: 'dtsc',
  truehd: 'mlpa',
}

/** Returns the audio tracks of a film, each with a label of its own. */
export function audioTracksOf(tracks: Schemas['Tracks'] | undefined): AudioTrack[] {
  const labels: string[] = []
  return (tracks?.audio ?? []).map(({ language, language_name, title, codec }, i) => {
    const words = [...new Set([language_name, title])].filter(Boolean).join(' · ')
    const label = words === '' || labels.includes(words) ? trackTexts.numbered(words, i + 1) : words
    labels.push(label)
    const type = RARE[codec] && `audio/mp4; codecs="${RARE[codec]}"`
    return { language, label, playable: !type || new Audio().canPlayType(type) !== '' }
  })
}

/** Returns what was chosen last for a film in the same folder. */
export function choiceFor(file: MediaFile): Partial<FolderTracks> {
  return preferences.get().tracks.find(({ folder }) => folder === (file.folder_id ?? ROOT)) ?? {}
}

const REMEMBERED_FOLDERS = 200

/** Remembers a track for the folder of a film. undefined switches subtitles off. */
export function choose(file: MediaFile, kind: 'audio' | 'subtitle', track?: TrackName): void {
  const folder = file.folder_id ?? ROOT
  const name = track && { language: track.language, label: track.label }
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

/** Returns the audio track that a film plays with. A browser takes the first one that it can decode. */
export function chosenAudio(file: MediaFile, tracks: AudioTrack[]): AudioTrack | undefined {
  const playable = tracks.filter((track) => track.playable)
  return findTrack(playable, choiceFor(file).audio) ?? playable[0]
}
