import type { Asked } from '@/lib/request'

/**
 * Returns a fetch that reports how many bytes of the body have left, and fails when nothing has
 * happened for `silence` ms. The browser's own fetch does not tell that.
 */
export function fetchWithProgress(silence: number, onSent: (bytes: number) => void) {
  return (url: string, { method = 'GET', headers = {}, body, signal }: Asked) =>
    new Promise<Response>((resolve, reject) => {
      signal?.throwIfAborted()
      const xhr = new XMLHttpRequest()
      let timer: ReturnType<typeof setTimeout> | undefined
      const end = (response?: Response) => {
        clearTimeout(timer)
        signal?.removeEventListener('abort', abort)
        xhr.upload.onprogress = null
        if (response) resolve(response)
        else reject(new Error('no answer'))
      }
      const abort = () => {
        end()
        xhr.abort()
      }
      const waitAgain = () => {
        clearTimeout(timer)
        timer = setTimeout(abort, silence)
      }
      xhr.upload.onprogress = ({ loaded }) => {
        waitAgain()
        onSent(loaded)
      }
      xhr.onload = () => end(responseOf(xhr))
      xhr.onerror = xhr.onabort = () => end()
      signal?.addEventListener('abort', abort)
      xhr.open(method, url)
      for (const [name, value] of Object.entries(headers)) xhr.setRequestHeader(name, value)
      waitAgain()
      xhr.send(body as XMLHttpRequestBodyInit)
    })
}

function responseOf(xhr: XMLHttpRequest): Response {
  const headers = new Headers()
  for (const line of xhr.getAllResponseHeaders().split('\r\n')) {
    const colon = line.indexOf(':')
    if (colon > 0) headers.append(line.slice(0, colon), line.slice(colon + 1))
  }
  return new Response(xhr.responseText || null, { status: xhr.status, headers })
}
