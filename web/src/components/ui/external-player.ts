import { openInVLC, streamLink } from '@/lib/external-player'
import type { MediaFile } from '@/lib/media-file'
import { externalTexts as texts } from '@/lib/texts/player'
import { copyAndSay } from './copy'
import { toast, toastError } from './toast'

/** Passes a file to VLC, and says what to do if that needs another step. */
export function playInVLC(file: MediaFile): void {
  openInVLC(file).then((started) => {
    if (!started) toast({ text: texts.playlistSaved })
  }, toastError)
}

export function copyStreamLink(file: MediaFile): void {
  streamLink(file).then((link) => copyAndSay(link, texts.linkCopied), toastError)
}
