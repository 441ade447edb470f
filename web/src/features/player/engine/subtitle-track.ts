import { toast, toastError } from '@/components/ui/toast'
import { read } from '@/lib/http'
import { trackTexts } from '@/lib/texts/player'
import type { Subtitle } from '@/lib/tracks'

/**
 * Shows subtitles on a film until the signal is aborted. Their text is fetched once, so they outlive
 * the node. The returned function sets their delay in seconds.
 */
export function showSubtitle(media: HTMLMediaElement, subtitle: Subtitle, signal: AbortSignal) {
  const element = document.createElement('track')
  let cues: { cue: TextTrackCue; start: number; end: number }[] = []
  let delay = 0
  const shift = () => {
    for (const { cue, start, end } of cues) {
      cue.startTime = start + delay
      cue.endTime = end + delay
    }
  }

  async function load() {
    const text = await (await read(subtitle.url, signal)).blob()
    signal.throwIfAborted()
    Object.assign(element, { kind: 'subtitles', label: subtitle.label })
    element.src = URL.createObjectURL(text)
    element.addEventListener('load', () => {
      const all = Array.from(element.track.cues ?? [])
      cues = all.map((cue) => ({ cue, start: cue.startTime, end: cue.endTime }))
      shift()
      if (cues.length === 0 && !signal.aborted)
        toast({ text: trackTexts.unreadable, failure: true })
    })
    media.append(element)
    element.track.mode = 'showing'
    signal.addEventListener('abort', () => {
      element.track.mode = 'disabled'
      element.remove()
      URL.revokeObjectURL(element.src)
    })
  }
  load().catch((error: unknown) => {
    if (!signal.aborted) toastError(error)
  })

  return (seconds: number) => {
    delay = seconds
    shift()
  }
}
