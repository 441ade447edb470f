import type { Page } from '@playwright/test'

/** Returns the ms from a press to the first picture of the film. Pictures before the second `from` do not count. */
export async function pressToPicture(
  page: Page,
  press: () => Promise<void>,
  from = -Infinity,
): Promise<number> {
  const measured = await page.evaluateHandle(
    (from) => ({
      ms: new Promise<number>((resolve) => {
        let pressed = 0
        addEventListener('pointerdown', ({ timeStamp }) => (pressed = timeStamp), true)
        document.addEventListener(
          'loadstart',
          ({ target }) => {
            const film = target as HTMLVideoElement
            const shown: VideoFrameRequestCallback = (_, { mediaTime }) => {
              if (mediaTime >= from) resolve(performance.now() - pressed)
              else film.requestVideoFrameCallback(shown)
            }
            film.requestVideoFrameCallback(shown)
          },
          true,
        )
      }),
    }),
    from,
  )
  await press()
  return measured.evaluate(({ ms }) => ms)
}

/** Seeks to the exact second. Returns the ms until the picture of that place is shown. */
export const seek = (page: Page, to: number) =>
  page.locator('video').evaluate(
    (film: HTMLVideoElement, to) =>
      new Promise<number>((resolve) => {
        const start = performance.now()
        const shown: VideoFrameRequestCallback = (_, { mediaTime }) => {
          if (Math.abs(mediaTime - to) < 5) resolve(performance.now() - start)
          else film.requestVideoFrameCallback(shown)
        }
        film.requestVideoFrameCallback(shown)
        film.currentTime = to
      }),
    to,
  )

/** Returns how many bytes of files the bots have downloaded from the fake Telegram with this control API. */
export async function downloadedBytes(controlURL: string): Promise<number> {
  interface Stats {
    accounts: Record<string, { methods: Partial<Record<string, { bytes: number }>> }>
  }
  const { accounts } = (await (await fetch(`${controlURL}/stats`)).json()) as Stats
  return Object.values(accounts).reduce(
    (sum, { methods }) => sum + (methods['upload.getFile']?.bytes ?? 0),
    0,
  )
}
