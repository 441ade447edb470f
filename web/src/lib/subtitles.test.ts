import { beforeEach, expect, test } from 'vitest'
import { aFile, aPlan } from '@/testing/fixtures'
import type { Plan } from './plan'
import { prefer } from './preferences'
import { chooseSubtitle, chosenSubtitle, subtitlesOf } from './subtitles'

const english = { codec: 'srt', language: 'en', language_name: 'English', title: null }
const track = (more: Partial<Plan['subtitles'][0]> = {}): Plan['subtitles'][0] => ({
  ...{ ...english, kind: 'text', default: false, forced: false, external: false },
  ...more,
})
const german = { id: 9, label: 'German', language: 'de', forced: false, url: '/api/subtitles/9' }
const film = aFile(1)

/** Returns the label of the subtitles with which a film of the folder starts. */
function startsWith(more: Partial<Plan>) {
  const plan = aPlan(['direct'], more)
  return chosenSubtitle(film, subtitlesOf([german], plan), plan)?.label
}

beforeEach(() => prefer({ tracks: [] }))

test('files and tracks have labels of their own', () => {
  const subtitles = [
    track({ forced: true }),
    track({ title: 'English SDH' }),
    track({ kind: 'other' }),
    track({ language: 'de', language_name: 'German', kind: 'pgs' }),
    track({ language: null, language_name: null }),
  ]
  const labels = subtitlesOf([german], aPlan([], { subtitles })).map(({ label }) => label)
  expect(labels).toEqual([
    'German',
    'English (forced)',
    'English SDH',
    'German (track 4)',
    'Track 5',
  ])
})

test('the choice for a folder goes before that of the plan', async () => {
  const subtitles = [track({ forced: true }), track({ title: 'Full' })]
  expect(startsWith({ subtitles, chosen_subtitle_file: 9 })).toBe('German')
  expect(startsWith({ subtitles, chosen_subtitle: 0 })).toBe('English (forced)')
  await chooseSubtitle(film, subtitlesOf([], aPlan([], { subtitles: [track()] }))[0])
  expect(startsWith({ subtitles, chosen_subtitle: 0 })).toBe('English · Full')
  expect(startsWith({ chosen_subtitle_file: 9 })).toBe('German')
})

test('"Off" stays for the folder only if it has overruled the plan', async () => {
  const forced = { subtitles: [track({ forced: true })], chosen_subtitle: 0 }
  await chooseSubtitle(film, undefined, subtitlesOf([german], undefined)[0])
  expect(startsWith(forced)).toBeUndefined()
  await chooseSubtitle(film, undefined, undefined)
  expect(startsWith(forced)).toBe('English (forced)')
})
