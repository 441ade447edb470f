import { plays } from './abilities'
import type { Schemas } from './api.gen'
import { call } from './http'
import { translatedName } from './language-name'
import { isEnglish } from './language/current'
import type { MediaFile } from './media-file'
import { converts, type Plan } from './plan'
import { trackTexts } from './texts/player'

export interface AudioTrack {
  number: number
  label: string
  /** It is inside the film, and this browser has a decoder for it. */
  decoded: boolean
  /** It is decoded, or a node converts it. */
  playable: boolean
}

export const readTracks = ({ id }: MediaFile, signal: AbortSignal) =>
  call('GET /api/files/{id}/tracks', { path: { id }, signal })

/** How English titles name a purpose. */
const SAID = {
  commentary: /comment/i,
  narration: /descri|narrat/i,
  deaf: /\b(sdh|cc|hi)\b|hearing|deaf/i,
}

/** Adds a track's purpose to its label, unless the label has it already in the viewer's language. */
export function withPurpose(label: string, purpose?: Schemas['TrackPurpose']): string {
  if (purpose === undefined) return label
  const words = trackTexts.purposes[purpose]
  const isSaid = isEnglish()
    ? SAID[purpose].test(label)
    : label.toLowerCase().includes(words.toLowerCase())
  return isSaid ? label : [label, words].filter(Boolean).join(' · ')
}

/** The codecs that only some browsers decode. */
const RARE = ['ac3', 'eac3', 'dts', 'truehd'] as const

/** Returns the audio tracks of a film, each with a label of its own. */
export function audioTracksOf(tracks?: Schemas['Tracks'], plan?: Plan): AudioTrack[] {
  const all = (plan?.probe === 'done' ? plan : tracks)?.audio ?? []
  const labels: string[] = []
  return all.map(({ language, language_name, title, codec, purpose }, i) => {
    const name = translatedName(language, language_name)
    const names = new Set([name, title === language_name ? name : title])
    const words = withPurpose([...names].filter(Boolean).join(' · '), purpose)
    const label = words === '' || labels.includes(words) ? trackTexts.numbered(words, i + 1) : words
    labels.push(label)
    const rare = RARE.find((word) => word === codec)
    const decoded = !plan?.audio[i]?.external && (rare === undefined || plays(rare))
    return { number: i, label, decoded, playable: decoded || converts(plan) }
  })
}

/** Returns the audio track that a film plays with. Without a plan, a browser takes the first one that it can decode. */
export function chosenAudio(tracks: AudioTrack[], plan?: Plan): AudioTrack | undefined {
  const playable = tracks.filter((track) => track.playable)
  return playable.find(({ number }) => number === plan?.chosen_audio) ?? playable[0]
}
