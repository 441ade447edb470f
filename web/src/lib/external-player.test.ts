import { expect, test } from 'vitest'
import { vlcAddress } from './external-player'

const link = 'http://nas:8000/a?ticket=b'
const forApple =
  'vlc-x-callback://x-callback-url/stream?url=http%3A%2F%2Fnas%3A8000%2Fa%3Fticket%3Db'

test.each([
  ['iPhone', 5, forApple],
  ['Macintosh', 5, forApple], // an iPad
  ['Macintosh', 0, undefined],
  [
    'Linux; Android 14',
    5,
    'intent://nas:8000/a?ticket=b#Intent;scheme=http;type=video/*;package=org.videolan.vlc;l.position=209000;end',
  ],
])('the address that starts VLC on %s with %d touch points', (device, touchPoints, address) => {
  expect(vlcAddress(`Mozilla/5.0 (${device})`, touchPoints)?.(link, 209)).toBe(address)
})
