import { Group } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { channelTexts as texts } from '@/lib/texts/channels'
import { useAttachChannel } from '../api/channels'
import { ChannelChoice } from './channel-choice'

const words = { steps: texts.steps, choose: texts.attach, chooseNamed: texts.attachNamed }

export function AttachChannel({ candidates }: { candidates: Schemas['ChannelCandidate'][] }) {
  const attach = useAttachChannel()
  return (
    <Group title={texts.attachTitle} hint={texts.attachHint}>
      <ChannelChoice candidates={candidates} words={words} onChoose={attach.mutateAsync} />
    </Group>
  )
}
