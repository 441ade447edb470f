import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { copyAndSay } from '@/components/ui/copy'
import { Buttons } from '@/components/ui/page'
import { formatSize } from '@/lib/format'
import { call } from '@/lib/http'
import { useNode } from '@/lib/nodes'
import { useStore } from '@/lib/store'
import { externalTexts, keyTexts, playerTexts } from '@/lib/texts/player'
import { statsTexts as texts } from '@/lib/texts/stats'
import { DIRECT, stepsOf } from '../core/ladder'
import { type Loaded, player } from '../engine/player'
import { qualityOf } from '../engine/signs'
import { leaveToVLC } from '../skin/menus'
import { Panel } from './panels'
import styles from './panels.module.css'

/** How the file is played, and how well. */
export function StatsPanel({ loaded, onClose }: { loaded: Loaded; onClose: () => void }) {
  const { media, engine, film } = loaded
  const file = film?.source ?? loaded.file
  const { time, buffered, duration, trouble, verdict } = useStore(player.state)
  const { tracks, audioTracks, audio, plan, step = DIRECT, fault, quality } = useStore(player.film)
  // The first node of the list is the one that was asked.
  const node = useQuery({
    queryKey: ['asked-node', useNode()],
    queryFn: ({ signal }) => call('GET /api/cluster', { signal }),
  }).data?.[0]
  const lowered = plan?.qualities.find(({ height }) => height === quality)
  const bitrate = lowered?.bitrate ?? (duration > 0 ? (8 * file.file_size) / duration : 0)
  const loading = useLoadingSpeed(media)
  const video = media instanceof HTMLVideoElement ? media : undefined
  const frames = qualityOf(media)
  const number = audio ? audioTracks.indexOf(audio) : 0
  const codecs = [plan?.video ?? tracks?.video[0], plan?.audio[number] ?? tracks?.audio[number]]
  const direct = step.kind === 'direct'
  const kinds = new Set([DIRECT, ...stepsOf(plan)].map(({ kind }) => kind))
  const failure = trouble ?? verdict
  const reason = fault ? playerTexts.fault[fault.cause] : (step.reason ?? texts.reasons.fine)

  const facts = [
    [
      texts.method,
      direct && film?.audioNumber !== undefined ? texts.otherAudio : texts.methods[step.kind],
    ],
    [texts.reason, failure ? texts.reasons[failure] : reason],
    [
      texts.format,
      [formatSize(file.file_size), file.mime_type, ...codecs.map((track) => track?.codec)]
        .filter(Boolean)
        .join(', '),
    ],
    [texts.picture, video?.videoWidth ? `${video.videoWidth} × ${video.videoHeight}` : ''],
    [texts.node, node ? texts.nodeAt(node.name, node.site) : ''],
    [texts.converter, engine.converter ?? ''],
    [texts.bitrate, texts.rate(bitrate)],
    [texts.throughput, loading > 0 ? texts.estimated(loading * bitrate) : texts.notLoading],
    [texts.buffer, texts.seconds(Math.max(0, buffered - time))],
    [texts.dropped, frames ? texts.of(frames.droppedVideoFrames, frames.totalVideoFrames) : ''],
    [texts.moves, String(engine.moves)],
  ].filter(([, value]) => value !== '')

  return (
    <Panel title={keyTexts.stats} onClose={onClose}>
      <dl className={styles.facts}>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {kinds.size > 1 && (
        <Choice
          label={texts.method}
          options={optionsOf(texts.methods).filter(({ value }) => kinds.has(value))}
          value={step.kind}
          onChange={(kind) => film?.ladder.force(kind)}
        />
      )}
      <Buttons>
        <Button
          onClick={() =>
            void copyAndSay(facts.map((fact) => fact.join(': ')).join('\n'), texts.copied)
          }
        >
          {texts.copy}
        </Button>
        <Button onClick={() => leaveToVLC(loaded)}>{externalTexts.vlc}</Button>
      </Buttons>
    </Panel>
  )
}

/** Returns how many seconds of a file have arrived for each second, in the last five. */
function useLoadingSpeed(media: HTMLMediaElement): number {
  const [speed, setSpeed] = useState(0)
  useEffect(() => {
    const loaded = () => {
      const { buffered, from } = player.state.get()
      return { buffered, from }
    }
    let samples = [loaded()]
    const timer = setInterval(() => {
      const now = loaded()
      // A seek starts the measurement again.
      samples = [...samples.filter(({ from }) => from === now.from).slice(-5), now]
      const gained = now.buffered - (samples[0]?.buffered ?? 0)
      setSpeed(Math.max(0, gained) / Math.max(1, samples.length - 1))
    }, 1_000)
    return () => clearInterval(timer)
  }, [media])
  return speed
}
