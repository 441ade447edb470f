/** Keeps the screen on, because a phone stops the page when its screen goes off. */
export function keepAwake(until: AbortSignal): void {
  // Older browsers and pages on plain HTTP have no wake lock.
  const { wakeLock } = navigator as Partial<Navigator>
  if (wakeLock === undefined) return
  const hold = async () => {
    const lock = await wakeLock.request('screen')
    if (until.aborted) await lock.release()
    else until.addEventListener('abort', () => void lock.release())
  }
  // The browser ends the lock when the page is hidden, and may refuse it to save the battery.
  const renew = () => {
    if (!document.hidden) hold().catch(() => undefined)
  }
  document.addEventListener('visibilitychange', renew, { signal: until })
  renew()
}
