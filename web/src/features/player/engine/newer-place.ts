import { toast, toasts } from '@/components/ui/toast'
import { formatTime } from '@/lib/format'
import { playerTexts } from '@/lib/texts/player'
import { toastTexts } from '@/lib/texts/toasts'
import { readNewerPlace } from '../api/newer-place'
import { isResumable, isSameBook } from './audio'
import type { Loaded, Player } from './player'

/** In seconds. The server tells whole ones. */
const NEAR = 2

/**
 * Goes to the place that another device or tab has saved while this player stood still. The file plays on meanwhile,
 * because a browser starts it only during the press, but nothing that it reports counts as new.
 */
export async function followNewerPlace(player: Player, loaded: Loaded | undefined): Promise<void> {
  if (loaded === undefined) return
  const { file, engine, film } = loaded
  const { reporter } = engine
  const { time, duration } = engine.state
  const waits = (film !== undefined || isResumable(file, duration)) && reporter.hold()
  if (!waits) return
  const queued = () => player.queue.get().songs.map((song) => song.file)
  const placeOf = (id: number) => queued().findIndex((one) => one.id === id)
  const newer = await readNewerPlace(file, [
    file,
    ...queued().filter((one) => isSameBook(one, file)),
  ])
  if (!waits()) return
  const same = newer?.id === file.id
  // A file that was finished elsewhere starts again, unless somebody here is in the middle of it.
  const counts = (start: number) => start > 0 || time === loaded.start
  const moves =
    newer &&
    (same
      ? counts(newer.start_at) && Math.abs(newer.start_at - time) > NEAR
      : placeOf(newer.id) >= 0)
  if (!moves) reporter.release()
  if (!moves || player.current.get() !== loaded) return
  if (same) {
    player.seek(newer.start_at)
    reporter.adopt(newer.start_at)
  } else {
    const { playing } = engine.state
    player.jumpTo(placeOf(newer.id), newer.start_at)
    if (!playing) player.toggle()
  }
  const run = () => {
    if (same) player.seek(time)
    else player.jumpTo(placeOf(file.id), time)
  }
  const text = playerTexts.resumedAt(formatTime(newer.start_at))
  toast({ text, action: { label: toastTexts.undo, run } })
  // The toast ends with its file.
  const stop = player.current.subscribe(() => {
    stop()
    toasts.set(toasts.get().filter((one) => one.action?.run !== run))
  })
}
