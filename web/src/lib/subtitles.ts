import type { Schemas } from './api.gen'
import { call } from './http'
import { translatedName } from './language-name'
import type { MediaFile } from './media-file'
import { chooseTracks, type Plan } from './plan'
import { trackTexts } from './texts/player'
import { withPurpose } from './tracks'

/** A subtitle file beside a film, which has a `url`, or a `track` inside the film. */
export interface Subtitle {
  id: string
  label: string
  kind: 'text' | 'pgs' | 'picture'
  file?: number
  url?: string
  track?: number
  /** The track is ASS. Of a file, only its content tells. */
  styled?: boolean
}

export const readSubtitles = ({ id }: MediaFile, signal: AbortSignal) =>
  call('GET /api/files/{id}/subtitles', { path: { id }, signal })

/** Translates the server's words in a label such as "German (forced) 2". The rest is from the file's name. */
function labelOf({ label, language, language_name }: Schemas['Subtitle']): string {
  if (!language_name) return label.replace(/^Subtitles(?=( \d+)?$)/, trackTexts.subtitles)
  const name = translatedName(language, language_name)
  const forced = `${language_name} (forced)`
  return label.startsWith(forced)
    ? label.replace(forced, trackTexts.forced(name))
    : label.replace(language_name, name)
}

/** Returns the files and the tracks that can be shown, each with a label of its own. */
export function subtitlesOf(files: Schemas['Subtitle'][], plan: Plan | undefined): Subtitle[] {
  const all = files.map((file): Subtitle => ({
    id: `file ${file.id}`,
    label: withPurpose(labelOf(file), file.purpose),
    file: file.id,
    url: file.url,
    kind: 'text',
  }))
  plan?.subtitles.forEach((one, track) => {
    const { kind, codec, language, language_name, title, forced, purpose } = one
    if (kind === 'other') return
    const name = translatedName(language, language_name)
    const own = title === language_name ? name : title
    const names = own?.includes(name ?? '') ? [own] : [name, own]
    let words = names.filter(Boolean).join(' · ')
    if (forced && !/forced/i.test(words)) words = trackTexts.forced(words)
    words = withPurpose(words, purpose)
    const isTaken = words === '' || all.some(({ label }) => label === words)
    const label = isTaken ? trackTexts.numbered(words, track + 1) : words
    all.push({ id: `track ${track}`, kind, label, track, styled: codec === 'ass' })
  })
  return all
}

/** Returns the subtitles that a plan has chosen. */
export function plannedSubtitle(all: Subtitle[], plan: Plan | undefined): Subtitle | undefined {
  const ids = [`track ${plan?.chosen_subtitle}`, `file ${plan?.chosen_subtitle_file}`]
  return all.find(({ id }) => ids.includes(id))
}

/** Lets the node remember subtitles. After "Off", the film still starts with its forced ones. */
export const chooseSubtitle = (file: MediaFile, subtitle?: Pick<Subtitle, 'track' | 'file'>) =>
  chooseTracks(file, { subtitle: subtitle?.track ?? -1, subtitle_file: subtitle?.file })
