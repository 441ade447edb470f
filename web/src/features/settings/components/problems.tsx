import { useQuery } from '@tanstack/react-query'
import { CircleAlert, CircleCheck } from 'lucide-react'
import { LostChannelNotice, LostStorageNotice, MoveLink } from '@/components/ui/lost-channel-notice'
import { Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { lossesQuery } from '@/lib/storage'
import { serverTexts as texts } from '@/lib/texts/admin/server'

interface Problem {
  text: string
  about?: 'storage' | 'attached'
}

/** What is wrong. A lost channel has one alarm: that of Home, or else the node's own. */
export function Problems({ status, error }: { status: Schemas['Status']; error: Error | null }) {
  const losses = useQuery(lossesQuery).data
  const channels = losses?.lost_channels ?? []
  const shown = { storage: losses?.channel_lost === true, attached: channels.length > 0 }
  const problems: Problem[] = error
    ? [{ text: errorLine(error) }]
    : problemsOf(status).filter(({ about }) => !about || !shown[about])
  const fine = problems.length === 0 && !shown.storage && !shown.attached
  return (
    <>
      {losses?.channel_lost && <LostStorageNotice losses={losses} admin />}
      {channels.map((channel) => (
        <LostChannelNotice key={channel.id} channel={channel} />
      ))}
      {(fine || problems.length > 0) && (
        <div role="status">
          <Rows>
            {fine && <Row icon={CircleCheck} name={texts.fine} facts={[]} />}
            {problems.map(({ text, about }, i) => (
              <Row
                key={i}
                icon={CircleAlert}
                name={text}
                facts={[]}
                below={about === 'storage' && <MoveLink />}
              />
            ))}
          </Rows>
        </div>
      )}
    </>
  )
}

const SUBJECTS: Record<string, Problem['about']> = {
  channel: 'storage',
  channel_lost: 'storage',
  attached_lost: 'attached',
}

function problemsOf({ problems = [] }: Schemas['Status']): Problem[] {
  return problems.map(({ kind, node, text }) => ({
    text: node ? `${node}: ${text}` : text,
    about: SUBJECTS[kind],
  }))
}
