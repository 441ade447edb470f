import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { type ReactNode, useEffect, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Buttons } from '@/components/ui/page'
import { toastError } from '@/components/ui/toast'
import { formatTime } from '@/lib/format'
import type { MediaFile } from '@/lib/media-file'
import { tourTexts as texts } from '@/lib/texts/admin/tour'
import { goToNextNode } from '../api/node-choice'
import { type Step, type Tour, tourQuery, useStep } from '../api/tour'
import { plan } from '../core/plan'
import styles from './tour.module.css'
import { useFailover } from './use-failover'
import { afterPlaying, useSeeks } from './use-seeks'

interface Playing {
  file: MediaFile
  media: HTMLMediaElement
  onSeek: (second: number) => void
  /** Loads the film again at its place, from the node that the app is with. */
  onReload: () => void
}

/** Says over the film what the tour has measured. */
export function TourPanel(playing: Playing) {
  const tour = useQuery(tourQuery).data
  const [planned] = useState(plan.get)
  useEffect(() => plan.set(undefined), [])
  if (tour?.cut_off) return <CutOff />
  if (tour?.film !== playing.file.id) return null
  if (planned === 'follower') return <Failover {...playing} tour={tour} />
  return <Seeks {...playing} tour={tour} atOnce={planned === 'seek'} />
}

function Panel({ title, children }: { title: string; children: ReactNode }) {
  return (
    <aside className={styles.panel} data-cinema aria-label={title}>
      <h2>{title}</h2>
      {children}
      <small>{texts.simulatedShort}</small>
    </aside>
  )
}

function Undo({ step, text }: { step: Step; text: string }) {
  const undo = useMutation({ mutationFn: useStep(), onError: toastError })
  return (
    <Button aria-disabled={undo.isPending} onClick={() => undo.isPending || undo.mutate(step)}>
      {undo.isPending ? texts.busy : text}
    </Button>
  )
}

let seeks = 0

/** Steps by the golden ratio land far from all earlier ones, so each is new to the caches. */
const anywhere = ({ duration }: HTMLMediaElement) =>
  (0.05 + 0.85 * ((++seeks * 0.618) % 1)) * duration

function Seeks(props: Playing & { tour: Tour; atOnce: boolean }) {
  const { file, media, onSeek, onReload, tour, atOnce } = props
  const client = useQueryClient()
  const measured = useSeeks(media, file)
  useEffect(() => {
    const left = new AbortController()
    if (atOnce)
      afterPlaying(media, 3, left.signal).then(
        () => onSeek(anywhere(media)),
        () => undefined,
      )
    return () => left.abort()
  }, [atOnce, media, onSeek])
  const stopped = tour.follower.stopped ? tour.follower.name : undefined
  return (
    <Panel title={texts.seek.title}>
      <p>{texts.seekHint}</p>
      <ol aria-live="polite">
        {measured.map(({ at, second, took, start }) => (
          <li key={at}>
            <strong>{texts.seekTook(formatTime(second), took)}</strong>
            <span>{start ? texts.sources[start.from](start.node) : texts.fromBrowser}</span>
          </li>
        ))}
      </ol>
      <Buttons>
        <Button look="primary" onClick={() => onSeek(anywhere(media))}>
          {texts.seekAgain}
        </Button>
        <Button onClick={() => void goToNextNode(client, stopped).then(onReload, toastError)}>
          {texts.nextNode}
        </Button>
      </Buttons>
    </Panel>
  )
}

function Failover({ tour: { follower }, media, onSeek }: Playing & { tour: Tour }) {
  const words = texts.follower(follower.name)
  const { elsewhere, killed, moved } = useFailover(media, follower.url, onSeek)
  return (
    <Panel title={words.title}>
      <ol aria-live="polite">
        <li>{elsewhere ? words.elsewhere : words.sends}</li>
        {killed && <li>{words.killed}</li>}
        {moved && (
          <li>
            <strong>{texts.continues(moved.node)}</strong>
            <span>{texts.stood(moved.stood)}</span>
          </li>
        )}
      </ol>
      {moved && follower.stopped && <Undo step="start-follower" text={words.undo} />}
    </Panel>
  )
}

function CutOff() {
  return (
    <Panel title={texts.cutOff}>
      <p>{texts.cutOffHint}</p>
      <Undo step="connect-telegram" text={texts.telegram.undo} />
    </Panel>
  )
}
