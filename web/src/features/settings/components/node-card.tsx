import { type ReactNode, useState } from 'react'
import { Button } from '@/components/ui/button'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { Meter } from '@/components/ui/meter'
import { toast } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { serverNow } from '@/lib/clock'
import { formatSize, formatTime } from '@/lib/format'
import { call } from '@/lib/http'
import { serverTexts as texts } from '@/lib/texts/admin/server'
import { useChange } from '../api/account'
import styles from './server.module.css'

/** A node with its caches and its bots. */
export function NodeCard({ node, alone }: { node: Schemas['NodeStatus']; alone: boolean }) {
  const { id, name, state, leads, site, version, streams, memory, disk, bots = [] } = node
  const { disk_use: use, sent, converter } = node
  const change = useChange()
  const [asking, setAsking] = useState(false)
  const facts = [
    texts.states[state],
    leads && texts.leader,
    streams !== undefined && texts.openStreams(streams),
    texts.site(site),
    version,
  ]
  return (
    <article className={styles.card} aria-label={name}>
      <div className={styles.head}>
        <div>
          <h3>{name}</h3>
          <p>{facts.filter(Boolean).join(' · ')}</p>
        </div>
        {!alone && state !== 'gone' && state !== 'draining' && (
          <Button aria-label={texts.drainNamed(name)} onClick={() => setAsking(true)}>
            {texts.drain}
          </Button>
        )}
      </div>
      {memory && <Cache name={texts.memory} tier={memory} />}
      {disk && (
        <Cache name={texts.disk} tier={disk}>
          {use && (
            <div className={styles.parts}>
              <Line name={texts.diskUse.read} value={formatSize(use.read)} />
              <Line name={texts.diskUse.filled} value={formatSize(use.filled)} />
            </div>
          )}
        </Cache>
      )}
      {use && <Line name={texts.diskUse.kept} value={formatSize(use.kept)} />}
      {use && <Line name={texts.diskUse.free} value={formatSize(use.free)} />}
      {sent && (
        <div>
          <Line name={texts.sent} value={formatSize(sent.bytes)} />
          {sent.bytes > 0 && (
            <div className={styles.parts}>
              <Line name={texts.fromCache} value={texts.percent(sent.from_cache / sent.bytes)} />
            </div>
          )}
        </div>
      )}
      {converter && <Converter {...converter} />}
      <ul>
        {bots.map((bot) => (
          <li key={bot.id} className={styles.line} data-state={bot.state}>
            <span>{texts.bot(bot.username ?? String(bot.id), bot.main)}</span>
            <span>{stateOf(bot)}</span>
          </li>
        ))}
      </ul>
      {asking && (
        <ConfirmDialog
          title={texts.drainTitle(name)}
          text={leads ? `${texts.drainText} ${texts.drainLeader}` : texts.drainText}
          confirm={texts.drain}
          danger
          onClose={() => setAsking(false)}
          onConfirm={() => {
            setAsking(false)
            change(async () =>
              toast({
                text: (await call('POST /api/admin/nodes/{node}/drain', { path: { node: id } }))
                  .message,
              }),
            )
          }}
        />
      )}
    </article>
  )
}

function Converter({ encoder, pictures, jobs }: Schemas['Converter']) {
  return (
    <div>
      <Line name={texts.converter.name} value={texts.converter.abilities(encoder, pictures)} />
      <div className={styles.parts}>
        {jobs.map(({ file, version, picture, viewers }) => (
          <Line
            key={`${file} ${version}`}
            name={texts.converter.job(file, picture)}
            value={texts.converter.viewers(viewers)}
          />
        ))}
      </div>
    </div>
  )
}

function stateOf({ state, resting_until, lanes }: Schemas['Bot']): string {
  if (state === 'resting')
    return texts.waits(formatTime((Date.parse(resting_until ?? '') - serverNow()) / 1_000 || 0))
  return state === 'ready' ? texts.connections(lanes) : texts.botStates[state]
}

function Line({ name, value }: { name: string; value: string }) {
  return (
    <div className={styles.line}>
      <span>{name}</span>
      <span>{value}</span>
    </div>
  )
}

interface CacheProps {
  name: string
  tier: Schemas['Tier']
  children?: ReactNode
}

function Cache({ name, tier: { bytes, size, paused }, children }: CacheProps) {
  const used = texts.used(formatSize(bytes), formatSize(size))
  return (
    <div>
      <Line name={name} value={paused ? texts.diskPaused : used} />
      <Meter label={name} part={bytes / size} />
      {children}
    </div>
  )
}
