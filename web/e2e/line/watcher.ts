/** What a viewer has seen since the page was opened. Times are in seconds. */
export interface Seen {
  /** From the latest start or seek until the picture moved; 0 while it has not. */
  took: number
  /** Where that start or seek went. */
  target: number
  /** How often and how long the picture stood, apart from starts and seeks. */
  stalls: number
  stalled: number
  /** The second that the film has reached. */
  position: number
  /** The steps by which the web app has played it, such as "direct". */
  steps: string[]
}

export interface Watcher {
  /** Says that a seek begins now. */
  begin: () => void
  /** Waits for at most some ms until the picture moves. */
  seen: (patience: number) => Promise<Seen>
}

declare global {
  var watcher: Watcher
}

/** Runs in the page before its own scripts, and watches its video element. */
export function installWatcher(): void {
  const seen: Seen = { took: 0, target: 0, stalls: 0, stalled: 0, position: 0, steps: [] }
  let began = 0
  let standsSince: number | undefined
  let onMove: () => void = () => undefined
  const now = () => performance.now() / 1000
  const standing = () => (standsSince === undefined ? 0 : now() - standsSince)
  const endStall = () => {
    seen.stalled += standing()
    standsSince = undefined
  }
  const on = (type: string, listener: (film: HTMLVideoElement) => void) =>
    document.addEventListener(
      type,
      ({ target }) => {
        if (target instanceof HTMLVideoElement) listener(target)
      },
      true,
    )

  let sought = true
  let request = 0
  const awaitPicture = (film: HTMLVideoElement) => {
    if (seen.took > 0) return
    sought = true
    seen.target = film.currentTime
    const shown: VideoFrameRequestCallback = (_, { mediaTime }) => {
      // The picture of the target itself is shown before the film plays.
      const played = mediaTime - seen.target
      if (sought && !film.seeking && played > 0.02 && played < 5) {
        seen.took = now() - began
        onMove()
      } else request = film.requestVideoFrameCallback(shown)
    }
    film.cancelVideoFrameCallback(request)
    request = film.requestVideoFrameCallback(shown)
  }
  on('loadstart', awaitPicture)
  on('seeking', awaitPicture)

  const beginStall = () => {
    if (seen.took === 0 || standsSince !== undefined) return
    seen.stalls++
    standsSince = now()
  }
  // A change of the quality empties the element. That is one stall until the picture moves again,
  // however often the element waits and plays meanwhile.
  let reloads = false
  on('emptied', (film) => {
    beginStall()
    if (reloads || seen.took === 0) return
    reloads = true
    let last = NaN
    const shown: VideoFrameRequestCallback = (_, { mediaTime }) => {
      reloads = film.seeking || !(mediaTime > last && mediaTime < last + 1)
      last = mediaTime
      if (reloads) film.requestVideoFrameCallback(shown)
      else endStall()
    }
    film.requestVideoFrameCallback(shown)
  })
  on('waiting', beginStall)
  on('playing', () => {
    if (!reloads) endStall()
  })
  on('timeupdate', ({ currentTime, dataset: { step } }) => {
    seen.position = currentTime || seen.position
    if (step && !seen.steps.includes(step)) seen.steps.push(step)
  })

  globalThis.watcher = {
    begin() {
      endStall()
      sought = false
      seen.took = 0
      began = now()
    },
    async seen(patience) {
      if (seen.took === 0)
        await new Promise<void>((resolve) => {
          onMove = resolve
          setTimeout(resolve, patience)
        })
      return { ...seen, stalled: seen.stalled + standing() }
    },
  }
}
