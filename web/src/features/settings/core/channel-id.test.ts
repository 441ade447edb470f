import { expect, test } from 'vitest'
import { parseChannelId } from './channel-id'

test.each([
  [' -1001234567890 ', -1001234567890],
  ['−1001234567890', -1001234567890],
  ['https://t.me/c/1234567890/57?single', -1001234567890],
  ['t.me/c/987654321', -1000987654321],
  ['https://web.telegram.org/a/#-1001234567890', -1001234567890],
  ['https://web.telegram.org/k/#-1234567890', -1001234567890],
  ['https://t.me/films/57', undefined],
  ['https://t.me/c/12345678901234567890/1', undefined],
  ['@films', undefined],
  ['1234567890', undefined],
  ['', undefined],
])('%j is the channel %s', (typed, id) => expect(parseChannelId(typed)).toBe(id))
