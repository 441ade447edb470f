import { copyText } from '@/lib/copy-text'
import { savePlaylist, streamLink, vlcAddress } from '@/lib/external-player'
import type { MediaFile } from '@/lib/media-file'
import { search } from '@/lib/request'
import { externalTexts as texts } from '@/lib/texts/player'
import { copyAndSay } from './copy'
import { toast, toastError } from './toast'

/** A link expires, so a menu that stays open for longer does not use the one that it has fetched. */
const FRESH_FOR = 60_000

let prepared: { id: number; until: number; link?: string } | undefined

/** Starts VLC with a file. On a computer it saves a playlist instead, and says what to do with it. */
export function playInVLC(file: MediaFile, second = file.start_at, subtitle?: number): void {
  const start = Math.floor(second)
  const address = vlcAddress(navigator.userAgent, navigator.maxTouchPoints)
  if (!address) {
    const path = `/api/files/${file.id}/playlist.m3u${search({ start, subtitle })}`
    savePlaylist(path, file.label).then(() => toast({ text: texts.playlistSaved }), toastError)
    return
  }
  streamLink(file).then((link) => {
    const run = () => location.assign(address(link, start))
    // A browser starts another app only shortly after a press.
    if ('userActivation' in navigator && !navigator.userActivation.isActive)
      toast({ text: texts.linkReady, action: { label: texts.vlc, run } })
    else run()
  }, toastError)
}

/** Fetches a link in advance, because WebKit copies only during a press. The returned function forgets it. */
export function prepareStreamLink(file: MediaFile): () => void {
  const mine: typeof prepared = { id: file.id, until: Date.now() + FRESH_FOR }
  prepared = mine
  streamLink(file).then(
    (link) => (mine.link = link),
    () => undefined, // copyStreamLink asks again, and reports the failure
  )
  return () => (prepared = undefined)
}

/** Copies a file's stream link. If the link comes too late for the browser, a button offers it. */
export function copyStreamLink(file: MediaFile): void {
  const copy = (link: string) => void copyAndSay(link, texts.linkCopied)
  if (prepared?.link && prepared.id === file.id && Date.now() < prepared.until) copy(prepared.link)
  else
    streamLink(file).then(async (link) => {
      if (await copyText(link)) toast({ text: texts.linkCopied })
      else
        toast({ text: texts.linkReady, action: { label: texts.copyLink, run: () => copy(link) } })
    }, toastError)
}
