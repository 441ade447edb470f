import { ChannelRow } from '@/components/ui/channel-row'
import { Rows } from '@/components/ui/rows'
import type { Channel } from '@/lib/channels'

/** Shows those of these channels whose files are not complete yet, or do not play. */
export function ChannelNotice({ channels }: { channels: Channel[] }) {
  const shown = channels.filter(({ state, problem }) => state !== 'ready' || problem !== undefined)
  if (shown.length === 0) return null
  return (
    <Rows>
      {shown.map((channel) => (
        <ChannelRow key={channel.id} channel={channel} />
      ))}
    </Rows>
  )
}
