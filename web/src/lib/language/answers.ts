import type { Schemas } from '../api.gen'
import { episodeTexts } from '../texts/episodes'
import { isEnglish } from './current'
import { isolate } from './isolate'
import { translateText } from './server-texts'
import { t } from './translate'

type Fields = Record<string, unknown>
type Text = Schemas['Text']

const SUFFIX = '_text'

/**
 * Replaces the English in an answer of the server, so that no screen has to. A field such as `detail`
 * gets the translation of its `detail_text`. What has no translation stays.
 */
export function translateAnswer<T>(answer: T): T {
  if (!isEnglish()) visit(answer)
  return answer
}

function visit(value: unknown): void {
  if (typeof value !== 'object' || value === null) return
  if (Array.isArray(value)) {
    value.forEach(visit)
    return
  }
  const fields = value as Fields
  translateNames(fields)
  for (const [name, inner] of Object.entries(fields)) {
    if (name.endsWith(SUFFIX)) translateField(fields, name.slice(0, -SUFFIX.length), inner)
    else visit(inner)
  }
}

function translateField(fields: Fields, name: string, text: unknown): void {
  const english = fields[name]
  if (typeof english === 'string') fields[name] = translateText(text as Text) ?? english
  else if (Array.isArray(english) && Array.isArray(text))
    fields[name] = english.map((one: unknown, i) => translateText(text[i] as Text) ?? one)
}

/** The names that the server makes up have no field with their key, which keeps long lists small. */
function translateNames(fields: Fields): void {
  const { kind, list_id } = fields
  if (typeof fields.name === 'string') {
    // A kept file.
    if (kind === 'file' && 'stored' in fields) fields.name = labelOf({ label: fields.name })
    if (kind === 'watch_later' || list_id === 1) fields.name = t('Watch later')
    if (kind === 'favorites' || list_id === 2) fields.name = t('Favourites')
  }
  for (const name of ['name', 'owner_name', 'user_name'])
    if (fields[name] === 'A person without a name') fields[name] = t('A person without a name')
  // An entry of a list.
  if ('position' in fields && typeof fields.title === 'string') {
    const { title, file } = fields as Schemas['ListItem']
    if (title === 'Other songs') fields.title = t('Other songs')
    else fields.title = title === file?.label ? labelOf(file) : artistName(title)
  }
  if ('file_name' in fields && typeof fields.label === 'string')
    fields.label = labelOf(fields as Schemas['File'])
}

/** Translates the episode, the part or the kind of extra in a label such as "Dark · S1 E2 · Lies". */
function labelOf({ label, work }: { label: string; work?: Schemas['File']['work'] }): string {
  const pieces = label.split(' · ').map((piece) => {
    const [, season, first, last = 0] = /^(?:S(\d+) )?E(\d+)(?:–(\d+))?$/.exec(piece) ?? []
    if (first) return isolate(episodeTexts.code(season ? +season : null, +first, +last))
    return piece === work?.label ? (translateText(work.label_text) ?? piece) : piece
  })
  const whole = pieces.join(' · ')
  const part = `Part ${work?.part ?? ''}`
  return work?.part && whole.endsWith(` ${part}`)
    ? whole.slice(0, -part.length) + episodeTexts.part(work.part)
    : whole
}

/** Returns the name to show for an artist. Answers keep the English one, because addresses have it. */
export const artistName = (artist: string) =>
  artist === 'Various artists' ? t('Various artists') : artist
