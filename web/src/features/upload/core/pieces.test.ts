import { expect, test } from 'vitest'
import { type Piece, Pieces } from './pieces'

test('whatever the order of answers, each part is sent once, and a dropped part once more', () => {
  let seed = 1
  const random = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below
  for (let round = 0; round < 200; round++) {
    const size = 1 + random(40)
    const all = Array.from({ length: size }, (_, start) => ({ start, end: start + 1 }))
    const [stored, sent, wanted] = [new Set<number>(), all.map(() => 0), all.map(() => 1)]
    const missing = () => all.filter(({ start }) => !stored.has(start))
    const pieces = new Pieces([{ start: 0, end: size }])
    // A request gets its answer when it arrives at the server. The browser reads it later.
    const requests: { piece: Piece; answer?: typeof all }[] = []
    while (pieces.hasNext || requests.length > 0) {
      const piece = requests.length < 3 ? pieces.next(1 + random(4)) : undefined
      if (piece) requests.push({ piece })
      const i = random(requests.length)
      const request = requests[i]
      if (request?.answer) {
        pieces.answered(request.piece, request.answer)
        requests.splice(i, 1)
      } else if (request) {
        for (let part = request.piece.start; part < request.piece.end; part++) {
          stored.add(part)
          sent[part] = (sent[part] ?? 0) + 1
        }
        if (request.piece.start > 20 && wanted[0] === 1 && stored.delete(0)) wanted[0] = 2
        request.answer = missing()
      }
    }
    // A part that is dropped at the very end is named by the request that finishes the upload.
    if (!stored.has(0)) wanted[0] = 1
    expect(sent, `round ${round}`).toEqual(wanted)
  }
})

test('a part that an answer names again is the next piece', () => {
  const pieces = new Pieces([{ start: 4, end: 10 }])
  const piece = pieces.next(2)
  if (piece === undefined) return expect.unreachable()
  piece.sent = 1
  expect(pieces.unsent).toBe(5)
  pieces.answered(piece, [
    { start: 1, end: 2 },
    { start: 6, end: 10 },
  ])
  expect(pieces.next(2)).toMatchObject({ start: 1, end: 2 })
})
