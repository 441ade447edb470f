/** Copies a text to the clipboard. Returns false if the browser refuses. */
export async function copyText(text: string): Promise<boolean> {
  // A page on plain http has no navigator.clipboard, but may copy during a press.
  const onCopy = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text)
    event.preventDefault()
  }
  document.addEventListener('copy', onCopy)
  // oxlint-disable-next-line typescript/no-deprecated -- the only way on plain http
  const copied = document.execCommand('copy')
  document.removeEventListener('copy', onCopy)
  if (copied) return true
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return false
  }
}
