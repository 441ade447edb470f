import { expect, test } from 'vitest'
import { Speed } from './speed'
import { secondsLeft, type Upload } from './upload'

const MB = 1 << 20
const upload = (size: number, more?: Partial<Upload>) =>
  ({ target: { size }, sent: 0, ...more }) as Upload

test('the time left is that of the bytes, or of the posts if they take longer', () => {
  const photos = Array.from({ length: 100 }, () => upload(MB))
  expect(secondsLeft(photos, 10 * MB, 0)).toBe(10)
  expect(secondsLeft(photos, 10 * MB, 3)).toBe(300)
  expect(secondsLeft([upload(2000 * MB), upload(2049 * MB)], Infinity, 3)).toBe(18)
  expect(secondsLeft([upload(4096 * MB, { sent: 4086 * MB, postsLeft: 1 })], MB, 3)).toBe(10)
})

test('the speed is that of the last 30 s', () => {
  const speed = new Speed(0)
  speed.add(5_000, 500)
  expect(speed.at(500)).toBe(0)
  expect(speed.at(2_000)).toBe(2_500)
  speed.add(3_000, 40_000)
  expect(speed.at(45_000)).toBe(100)
})
