import { once } from 'node:events'
import { createReadStream, statSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { pipeline } from 'node:stream/promises'
import { setTimeout as sleep } from 'node:timers/promises'

/** A network: its round trip in ms, and the bytes per second of each connection. */
export interface Line {
  rtt: number
  rate: number
  slow_start: boolean
}

/** TCP sends so many bytes in its first round trip, and twice as many in each further one. */
const FIRST_WINDOW = 14_600

/** Returns the ms from a request until so many bytes have arrived. Opening a connection takes no time. */
function arrival({ rtt, rate, slow_start }: Line, bytes: number): number {
  let ms = rtt
  const full = slow_start ? (rate * rtt) / 1000 : 0
  for (let window = FIRST_WINDOW; window < Math.min(bytes, full); window *= 2) {
    bytes -= window
    ms += rtt
  }
  return ms + (1000 * bytes) / rate
}

/** Serves a film, and a page with only a button that plays it from a second on. Without a line, nothing is delayed. */
export async function plainServer(film: string, from: number, line?: Line) {
  const { size } = statSync(film)
  const server = createServer(({ url, headers }, response) => {
    if (url !== '/film') {
      const play = `film.src='/film${from > 0 ? `#t=${from}` : ''}';film.play()`
      response.setHeader('Content-Type', 'text/html')
      response.end(`<button onclick="${play}">Play</button><video id="film" width="1280"></video>`)
      return
    }
    const asked = performance.now()
    const start = Number(/\d+/.exec(headers.range ?? '')?.[0] ?? 0)
    response.writeHead(206, {
      'Accept-Ranges': 'bytes',
      'Content-Length': size - start,
      'Content-Range': `bytes ${start}-${size - 1}/${size}`,
    })
    async function* delayed(pieces: AsyncIterable<Buffer>) {
      let sent = 0
      for await (const piece of pieces) {
        sent += piece.length
        const early = line ? asked + arrival(line, sent) - performance.now() : 0
        if (early > 0) await sleep(early)
        yield piece
      }
    }
    const file = createReadStream(film, { start, highWaterMark: line ? FIRST_WINDOW : 2 ** 18 })
    // A browser closes the connection when it seeks.
    pipeline(file, delayed, response).catch(() => undefined)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { url, stop: () => server.close().closeAllConnections() }
}
