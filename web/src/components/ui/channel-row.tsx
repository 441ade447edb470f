import { Megaphone, TriangleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { useBotName } from '@/lib/bot-info'
import type { Channel } from '@/lib/channels'
import { causeOfLoss } from '@/lib/storage'
import { channelTexts as texts } from '@/lib/texts/channels'
import { Meter } from './meter'
import { Row } from './rows'

/** An attached channel with its state: the progress of its scan, or what to do so that it plays again. */
export function ChannelRow({
  channel,
  below,
  children,
}: {
  channel: Channel
  below?: ReactNode
  children?: ReactNode
}) {
  const { title, state, problem, files, scanned, scan_end, bots_without_access: bots } = channel
  const bot = useBotName()
  const broken = state === 'no_access' || state === 'protected'
  return (
    <Row
      icon={broken || problem ? TriangleAlert : Megaphone}
      name={title}
      facts={[...(problem ? [] : [texts.states[state]]), texts.files(files)]}
      below={
        <>
          {state === 'scanning' && <Meter label={texts.scanOf(title)} part={scanned / scan_end} />}
          {state === 'ready' && bots.length > 0 && <p>{texts.botsWithoutAccess(bots)}</p>}
          {broken && <p>{causeOfLoss(channel) ?? texts.remedies[state](bot)}</p>}
          {problem && <p>{texts.problems[problem]}</p>}
          {channel.out_of_reach !== undefined && <p>{texts.outOfReach}</p>}
          {below}
        </>
      }
    >
      {children}
    </Row>
  )
}
