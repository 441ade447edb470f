import { Cloud, House, Tv } from 'lucide-react'
import { Meter } from '@/components/ui/meter'
import type { Schemas } from '@/lib/api.gen'
import { formatSize } from '@/lib/format'
import { pictureTexts as texts, serverTexts } from '@/lib/texts/admin/server'
import { inflow, type Sample, sum } from '../core/flows'
import styles from './cluster-picture.module.css'

interface Readings {
  samples: Sample[]
  /** Undefined while no leader says who watches. */
  playing: Schemas['Playing'][] | undefined
}

/** Telegram, the nodes in their houses, and the viewers, with the bytes that flow between them. */
export function ClusterPicture({
  nodes,
  ...readings
}: Readings & { nodes: Schemas['NodeStatus'][] }) {
  const sites = [...new Set(nodes.map(({ site }) => site))]
  // The status orders the nodes by their state, so they would change places.
  const ordered = [...nodes].sort((a, b) => a.name.localeCompare(b.name))
  const sent = sum(nodes.map((node) => node.sent?.bytes ?? 0))
  const fromHome = sum(nodes.map((node) => node.sent?.from_cache ?? 0))
  return (
    <figure className={styles.picture} aria-label={texts.title}>
      <p className={styles.telegram} aria-hidden="true">
        <Cloud />
        <b>{texts.telegram}</b>
      </p>
      <div className={styles.houses}>
        {sites.map((site) => (
          <div key={site} className={styles.house}>
            <h2>
              <House size={16} aria-hidden="true" /> <bdi>{texts.house(site)}</bdi>
            </h2>
            <ul aria-label={texts.house(site)}>
              {ordered.map(
                (node) => node.site === site && <Lane key={node.id} node={node} {...readings} />,
              )}
            </ul>
          </div>
        ))}
      </div>
      <figcaption>
        {sent > 0
          ? texts.fromHome(serverTexts.percent(fromHome / sent), formatSize(sent))
          : texts.nothingSent}
      </figcaption>
    </figure>
  )
}

/** A node between Telegram and its viewers. A screen reader begins with the node. */
function Lane({ node, samples, playing }: Readings & { node: Schemas['NodeStatus'] }) {
  const { id, name, state } = node
  const cache = node.disk ?? node.memory
  const kept = node.disk_use?.kept ?? 0
  const fromNodes = inflow(samples, id, 'nodes')
  const viewers = playing?.filter((one) => one.node_id === id)
  const stalled = viewers?.filter((one) => one.state === 'stalled').length ?? 0
  return (
    <li className={styles.lane}>
      <div className={styles.node} data-state={state}>
        <h3>
          <bdi>{name}</bdi>
        </h3>
        {state !== 'alive' && <b>{serverTexts.states[state]}</b>}
        {cache && (
          <>
            <p>{texts.cache(formatSize(cache.bytes), formatSize(cache.size))}</p>
            <Meter label={texts.cacheOf(name)} part={cache.bytes / cache.size} />
          </>
        )}
        {kept > 0 && <p>{texts.kept(formatSize(kept))}</p>}
        {fromNodes > 0 && <p>{texts.fromNodes(serverTexts.rate(fromNodes))}</p>}
      </div>
      <Flow name={texts.fromTelegram} rate={inflow(samples, id, 'telegram')} />
      {viewers && (
        <>
          <Flow name={texts.toViewers} rate={sum(viewers.map((one) => one.delivered_rate))} />
          <div className={styles.viewers} data-active={viewers.length > 0}>
            <Tv aria-hidden="true" />
            <p>{serverTexts.converter.viewers(viewers.length)}</p>
            {stalled > 0 && <b>{texts.stalled(stalled)}</b>}
          </div>
        </>
      )}
    </li>
  )
}

function Flow({ name, rate }: { name: string; rate: number }) {
  return (
    <p className={styles.flow} data-active={rate > 0}>
      <span className="visually-hidden">{rate > 0 ? `${name}: ` : texts.noFlow(name)}</span>
      {rate > 0 && <bdi>{serverTexts.rate(rate)}</bdi>}
    </p>
  )
}
