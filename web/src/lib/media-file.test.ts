import { expect, test } from 'vitest'
import { cardTitles } from './media-file'

test('cards of different files have different titles', () => {
  const files = [
    { label: 'Dune (2021)', file_name: 'Dune.2021.720p.mkv' },
    { label: 'Dune (2021)', file_name: 'Dune.2021.1080p.mkv' },
    { label: 'video', file_name: 'video.mp4' },
    { label: 'video', file_name: 'video.mp4' },
    { label: 'Alien (1979)', file_name: 'Alien (1979).mkv' },
    { label: 'Reply · S1 E1', file_name: 'Reply 1988 S01E01.mkv' },
    { label: 'Reply · S1 E1', file_name: 'Reply (1994) - S01E01.mkv' },
    { label: 'Up', file_name: 'Up.mkv' },
    { label: 'Up', file_name: '[Up].mkv' },
    { label: 'L\u00e9on', file_name: 'L\u00e9on.mkv' },
    { label: 'Le\u0301on', file_name: 'Le\u0301on.mkv' },
  ]
  expect(cardTitles(files)).toEqual([
    'Dune (2021) · 720p',
    'Dune (2021) · 1080p',
    'video.mp4 (1)',
    'video.mp4 (2)',
    'Alien (1979)',
    'Reply · S1 E1 · 1988',
    'Reply · S1 E1 · 1994',
    'Up.mkv',
    '[Up].mkv',
    'L\u00e9on.mkv (1)',
    'Le\u0301on.mkv (2)',
  ])
})

test('equal copies show their folders, and numbers only within one folder', () => {
  const files = [1, 2, 3, 3].map((folder_id) => ({ label: 'Up', file_name: 'Up.mkv', folder_id }))
  const paths = [[], ['Club'], ['Cinema', 'Up'], ['Own']]
  expect(cardTitles(files, (id) => paths[id ?? 0])).toEqual([
    'Up · Club',
    'Up · Cinema',
    'Up.mkv (1)',
    'Up.mkv (2)',
  ])
})
