import { X } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { Button, IconButton } from '@/components/ui/button'
import { classes } from '@/lib/classes'
import { formatTime } from '@/lib/format'
import { asSentence } from '@/lib/language/sentences'
import { useStore } from '@/lib/store'
import { externalTexts, playerTexts } from '@/lib/texts/player'
import type { Step } from '../core/ladder'
import { causeOf, isNoTelegram, lacksConverter } from '../core/recovery'
import type { Verdict } from '../core/verdict'
import { type Loaded, player } from '../engine/player'
import { leaveToVLC } from '../skin/menus'
import styles from './notes.module.css'

/** Returns whether a note that goes away by itself is still shown. Its time runs only while `counts` is true. */
function useBriefly(counts = true) {
  const [shown, setShown] = useState(true)
  useEffect(() => {
    if (!counts) return
    const timer = setTimeout(() => setShown(false), 8_000)
    return () => clearTimeout(timer)
  }, [counts])
  return [shown, setShown] as const
}

/** Says what a step lacks, or why the player has taken it after another one. */
export function StepNote({ step }: { step: Step }) {
  const { plan, fault } = useStore(player.film)
  const { opened, waiting } = useStore(player.state)
  // The reason may explain why the first picture takes long.
  const [shown] = useBriefly(opened && !waiting)
  const cause = fault && playerTexts.fault[fault.cause]
  const text = step.flawed
    ? [cause && asSentence(cause), step.reason, plan?.advice].filter(Boolean).join(' ')
    : fault && playerTexts.nowConverted[fault.cause]
  if (!shown || !text) return null
  return (
    <Note>
      <p className={classes(styles.alone, styles.text)}>{text}</p>
    </Note>
  )
}

/** In seconds. At the highest speed, a film gets less far while a brief note is shown. */
const NEAR_START = 30

/** Says that the film has resumed. The note goes when the position is far from that second. */
export function ResumeNote({ from, onRestart }: { from: number; onRestart: () => void }) {
  const [shown, setShown] = useBriefly()
  const { time } = useStore(player.state)
  if (shown && Math.abs(time - from) > NEAR_START) setShown(false)
  if (!shown) return null
  return (
    <Note>
      <span>{playerTexts.resumedAt(formatTime(from))}</span>
      <Button
        onClick={() => {
          onRestart()
          setShown(false)
        }}
      >
        {playerTexts.startOver}
      </Button>
    </Note>
  )
}

/** Says what keeps the film, and that it will resume unless it is paused. */
export function RetryNote({ why, loaded }: { why: unknown; loaded: Loaded }) {
  const { supply, opened, playing, holding } = useStore(player.state)
  const someCached = isNoTelegram(why) && opened && supply !== undefined && supply.ranges.length > 0
  return (
    <Note>
      <p className={classes(!lacksConverter(why) && styles.alone, styles.text)}>
        {playing || holding ? playerTexts.willResume(causeOf(why)) : asSentence(causeOf(why))}
        {someCached && ` ${playerTexts.cachedStillPlays}`}
      </p>
      {lacksConverter(why) && (
        <Button onClick={() => leaveToVLC(loaded)}>{externalTexts.vlc}</Button>
      )}
    </Note>
  )
}

/** Says what is missing of a film that plays by half. */
export function VerdictNote({
  verdict,
  loaded,
  onClose,
}: {
  verdict: Verdict
  loaded: Loaded
  onClose: () => void
}) {
  const { title, text } = playerTexts.verdict[verdict]
  const { plan } = useStore(player.film)
  return (
    <Note>
      <p className={styles.text}>
        <b>{asSentence(title)}</b> {text} {plan?.advice}
      </p>
      <Button onClick={() => leaveToVLC(loaded)}>{externalTexts.vlc}</Button>
      <IconButton label={playerTexts.close} onClick={onClose}>
        <X size={18} />
      </IconButton>
    </Note>
  )
}

export function Note({ children }: { children: ReactNode }) {
  return (
    <div role="status" className={styles.note}>
      {children}
    </div>
  )
}
