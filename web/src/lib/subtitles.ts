import type { Schemas } from './api.gen'
import { call } from './http'
import { translatedName } from './language-name'
import type { MediaFile } from './media-file'
import type { Plan } from './plan'
import type { TrackName } from './preferences'
import { trackTexts } from './texts/player'
import { choiceFor, choose, findTrack } from './tracks'

/** A subtitle file beside a film, which has a `url`, or a `track` inside the film. */
export interface Subtitle extends TrackName {
  id: string
  kind: 'text' | 'pgs' | 'picture'
  forced: boolean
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
    ...file,
    id: `file ${file.id}`,
    label: labelOf(file),
    file: file.id,
    kind: 'text',
  }))
  plan?.subtitles.forEach(({ kind, codec, language, language_name, title, forced }, track) => {
    if (kind === 'other') return
    const name = translatedName(language, language_name)
    const own = title === language_name ? name : title
    const names = own?.includes(name ?? '') ? [own] : [name, own]
    let words = names.filter(Boolean).join(' · ')
    if (forced && !/forced/i.test(words)) words = trackTexts.forced(words)
    const isTaken = words === '' || all.some(({ label }) => label === words)
    const label = isTaken ? trackTexts.numbered(words, track + 1) : words
    all.push({
      id: `track ${track}`,
      kind,
      language,
      label,
      forced,
      track,
      styled: codec === 'ass',
    })
  })
  return all
}

/** Returns the subtitles that a plan has chosen. */
export function plannedSubtitle(all: Subtitle[], plan: Plan | undefined): Subtitle | undefined {
  const ids = [`track ${plan?.chosen_subtitle}`, `file ${plan?.chosen_subtitle_file}`]
  return all.find(({ id }) => ids.includes(id))
}

/** Returns the subtitles that a film starts with. The choice for its folder goes before the plan's. */
export function chosenSubtitle(file: MediaFile, all: Subtitle[], plan: Plan | undefined) {
  const choice = choiceFor(file).subtitle
  if (choice === null) return undefined
  // Earlier versions have stored only the English label.
  const wasForced = choice?.forced ?? /forced/i.test(choice?.label ?? '')
  const alike = all.filter(({ forced }) => forced === wasForced)
  const same = all.find(({ label }) => label === choice?.label)
  return same ?? findTrack(alike, choice) ?? plannedSubtitle(all, plan)
}

/**
 * Remembers subtitles. For a folder, "Off" is remembered only if it overrules the planned
 * ones. Otherwise the folder has no choice again, and its other films show their forced subtitles.
 */
export function chooseSubtitle(file: MediaFile, subtitle?: Subtitle, planned?: Subtitle) {
  const body = { subtitle: subtitle?.track ?? -1, subtitle_file: subtitle?.file }
  return choose(file, 'subtitle', subtitle ?? (planned && null), body)
}
