import { useQuery } from '@tanstack/react-query'
import { CircleCheck, Truck } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Meter } from '@/components/ui/meter'
import { Group, Row, Rows } from '@/components/ui/rows'
import { WithCode } from '@/components/ui/with-code'
import type { Schemas } from '@/lib/api.gen'
import { channelsQuery, POLL_CHANNELS } from '@/lib/channels'
import { moveTexts as texts } from '@/lib/texts/admin/storage'
import { type MovePlan, moveQuery, planMove } from '../api/storage'
import { ChannelChoice } from './channel-choice'
import { LostFiles } from './lost-files'
import { MoveDialog } from './move-dialog'

/** For administrators: moves the library to a new storage channel. `asked` shows the steps at once. */
export function Move({ asked }: { asked: boolean }) {
  const move = useQuery(moveQuery).data
  const [choosing, setChoosing] = useState(asked)
  if (!move) return null
  // The new channel can be lost during a move, too.
  const advances = move.state === 'moving' && move.problem === null
  return (
    <>
      <Group title={texts.title} hint={texts.hint}>
        {move.state !== 'idle' && <Progress {...move} />}
        {!advances && choosing && <NewChannel onStarted={() => setChoosing(false)} />}
        {!advances && !choosing && <Button onClick={() => setChoosing(true)}>{texts.open}</Button>}
      </Group>
      {move.state !== 'moving' && <LostFiles key={move.channel_id} />}
    </>
  )
}

function Progress({ state, moved, left, lost, problem }: Schemas['Move']) {
  const moving = state === 'moving'
  return (
    <Rows>
      <Row
        icon={moving ? Truck : CircleCheck}
        name={moving ? texts.moving : texts.done}
        facts={[texts.moved(moved), moving && texts.left(left), lost > 0 && texts.lost(lost)]}
        below={
          <>
            {moving && <Meter label={texts.moving} part={moved / (moved + left)} />}
            {moving && (
              <p role="status">{problem ?? (left > 0 ? texts.mayLeave : texts.backingUp)}</p>
            )}
            {!moving && lost > 0 && (
              <p>
                <WithCode text={texts.everybodysList} />
              </p>
            )}
          </>
        }
      />
    </Rows>
  )
}

function NewChannel({ onStarted }: { onStarted: () => void }) {
  const channels = useQuery({ ...channelsQuery, refetchInterval: POLL_CHANNELS }).data
  const [plan, setPlan] = useState<MovePlan>()
  return (
    <>
      <ChannelChoice
        candidates={channels?.candidates.filter(({ storage }) => !storage) ?? []}
        words={texts}
        onChoose={(id) => planMove(id).then(setPlan)}
      />
      {plan && <MoveDialog plan={plan} onStarted={onStarted} onClose={() => setPlan(undefined)} />}
    </>
  )
}
