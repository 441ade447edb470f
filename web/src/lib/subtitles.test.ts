import { expect, test, vi } from 'vitest'
import { aPlan } from '@/testing/fixtures'
import { speak } from '@/testing/language'
import type { Plan } from './plan'
import { subtitlesOf } from './subtitles'
import { trackTexts } from './texts/player'
import { audioTracksOf } from './tracks'

const english = { codec: 'srt', language: 'en', language_name: 'English', title: null }
const track = (more: Partial<Plan['subtitles'][0]> = {}): Plan['subtitles'][0] => ({
  ...{ ...english, kind: 'text', default: false, forced: false, external: false },
  ...more,
})
const german = { id: 9, label: 'German', language: 'de', forced: false, url: '/api/subtitles/9' }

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

/** Returns the labels of a file for deaf people, of such tracks, and of audio tracks with a purpose. */
function labelsWithPurposes() {
  const sound = { ...english, codec: 'aac', channels: 2, default: false, external: false }
  const plan = aPlan(['direct'], {
    audio: [
      sound,
      { ...sound, purpose: 'narration' },
      { ...sound, purpose: 'commentary', title: 'Director’s commentary' },
      { ...sound, purpose: 'commentary', title: 'Комментарии режиссёра' },
      { ...sound, purpose: 'narration', language: null, language_name: null },
    ],
    subtitles: [track({ purpose: 'deaf' }), track({ purpose: 'deaf', title: 'SDH' })],
  })
  const file = { ...german, language_name: 'German', purpose: 'deaf' as const }
  return [...audioTracksOf(undefined, plan), ...subtitlesOf([file], plan)].map(({ label }) => label)
}

test('a label says what a track is for, unless its title does', () => {
  expect(labelsWithPurposes()).toEqual([
    'English',
    'English · Audio description',
    'English · Director’s commentary',
    'English · Комментарии режиссёра · Commentary',
    'Audio description',
    'German · For deaf people',
    'English · For deaf people',
    'English · SDH',
  ])
})

test('in another language, only a title in that language says it', () => {
  speak('ru')
  vi.spyOn(trackTexts, 'purposes', 'get').mockReturnValue({
    commentary: 'Комментарии',
    narration: 'Тифлокомментарий',
    deaf: 'Для глухих',
  })
  expect(labelsWithPurposes().slice(2, 4)).toEqual([
    'Английский · Director’s commentary · Комментарии',
    'Английский · Комментарии режиссёра',
  ])
})
