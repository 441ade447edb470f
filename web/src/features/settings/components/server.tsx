import { useQuery } from '@tanstack/react-query'
import { useLocation } from '@tanstack/react-router'
import { History, ListTodo } from 'lucide-react'
import { Answered } from '@/components/ui/answered'
import { Group, Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { formatMoment } from '@/lib/format'
import { serverTexts as texts } from '@/lib/texts/admin/server'
import { statusQuery } from '../api/admin'
import { SAMPLES } from '../core/history'
import { Entry } from './entry'
import { Machines } from './machines'
import { Move } from './move'
import { NodeCard } from './node-card'
import { Problems } from './problems'
import { Safety } from './safety'
import styles from './server.module.css'

const SHOWN_EVENTS = 10

/** For administrators. The alarm on Home links to `#move`, which puts the move first. */
export function Server() {
  const moveAsked = useLocation({ select: ({ hash }) => hash === 'move' })
  return (
    <>
      {moveAsked && <Move asked />}
      <Status />
      <Machines />
      <Safety />
      {!moveAsked && <Move asked={false} />}
    </>
  )
}

/** What is wrong, what the nodes do now, and what has happened. */
function Status() {
  const query = useQuery(statusQuery)
  return (
    <Answered query={query}>
      {({ status, history }) => (
        <>
          <Problems status={status} error={query.error} />
          <div className={styles.cards}>
            <Chart
              name={texts.streams}
              values={history.map(({ streams }) => streams)}
              words={String}
            />
            <Chart
              name={texts.fromCache}
              values={history.map(({ cache }) => cache)}
              words={texts.rate}
            />
            <Chart
              name={texts.fromTelegram}
              values={history.map(({ telegram }) => telegram)}
              words={texts.rate}
            />
          </div>
          <Entry title={texts.details} hash="details" className={styles.details}>
            <Details status={status} />
          </Entry>
        </>
      )}
    </Answered>
  )
}

function Details({ status: { nodes, cluster, jobs, database } }: { status: Schemas['Status'] }) {
  return (
    <>
      <Group
        title={texts.nodeList}
        hint={[texts.nodes(cluster.here), database].filter(Boolean).join(' · ')}
      >
        <div className={styles.nodes}>
          {nodes.map((node) => (
            <NodeCard key={node.id} node={node} alone={cluster.here === 1} />
          ))}
        </div>
      </Group>
      <Group title={texts.jobs}>
        <Rows>
          <Row
            icon={ListTodo}
            name={
              jobs
                ? texts.waitingJobs(jobs.replies + jobs.deletions + jobs.thumbnails)
                : texts.jobsUnknown
            }
            facts={jobs ? texts.jobKinds(jobs.replies, jobs.deletions, jobs.thumbnails) : []}
          />
        </Rows>
      </Group>
      {cluster.events.length > 0 && (
        <Group title={texts.events}>
          <Rows>
            {cluster.events.slice(0, SHOWN_EVENTS).map(({ at, text }, i) => (
              <Row key={i} icon={History} name={text} facts={[formatMoment(at, new Date())]} />
            ))}
          </Rows>
        </Group>
      )}
    </>
  )
}

/** A figure with its course over the last two minutes. */
function Chart({
  name,
  values,
  words,
}: {
  name: string
  values: number[]
  words: (value: number) => string
}) {
  const highest = Math.max(...values)
  const points = values.map(
    (value, i) => `${SAMPLES - values.length + i},${19 - (18 * value) / Math.max(1, highest)}`,
  )
  return (
    <figure className={styles.card} aria-label={name}>
      <figcaption>
        <p>{name}</p>
        <b className={styles.figure}>{words(values.at(-1) ?? 0)}</b>
      </figcaption>
      <svg
        className={styles.chart}
        role="img"
        aria-label={texts.highest(words(highest))}
        viewBox={`0 0 ${SAMPLES - 1} 20`}
        preserveAspectRatio="none"
      >
        <line x1="0" x2={SAMPLES} y1="19" y2="19" />
        <polyline points={points.join(' ')} />
      </svg>
    </figure>
  )
}
