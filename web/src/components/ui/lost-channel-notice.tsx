import { Link } from '@tanstack/react-router'
import { TriangleAlert } from 'lucide-react'
import type { ReactNode } from 'react'
import { paths } from '@/config/paths'
import { useBotName } from '@/lib/bot-info'
import type { Channel } from '@/lib/channels'
import { asSentence } from '@/lib/language/sentences'
import { causeOfLoss, type Losses } from '@/lib/storage'
import { remedyTexts } from '@/lib/texts/admin/lost-channel'
import { channelTexts } from '@/lib/texts/channels'
import { lostChannelTexts as texts } from '@/lib/texts/storage'
import { useWatchOnly } from '@/lib/viewer'
import { buttonClass } from './button'
import { SendAllButton, useLastCopies } from './last-copies'
import styles from './lost-channel-notice.module.css'
import { Buttons } from './page'

/** Without a known cause it names two, because Telegram gives one error for a removed bot and for a deleted channel. */
export function LostStorageNotice({ losses, admin }: { losses: Losses; admin: boolean }) {
  const bot = useBotName()
  const mayMove = !useWatchOnly() && admin
  const cause = causeOfLoss(losses)
  // Such a channel still takes new posts.
  const emptied = losses.cause === 'emptied'
  const copies = useLastCopies()
  const maySend = emptied && copies !== undefined
  return (
    <Alarm title={texts.title} cause={cause} effect={emptied ? texts.onlyAtHome : texts.effect}>
      {maySend && <p>{copies}</p>}
      {!mayMove && <p>{cause ? texts.askAdmin : texts.tellAdmin}</p>}
      {mayMove && !cause && (
        <ul lang="en" dir="ltr">
          <li>{remedyTexts.removed(bot)}</li>
          <li>{remedyTexts.deleted}</li>
        </ul>
      )}
      {mayMove && losses.cause === 'blocked' && (
        <p lang="en" dir="ltr">
          {remedyTexts.moveAway}
        </p>
      )}
      {(maySend || mayMove) && (
        <Buttons>
          {maySend && <SendAllButton />}
          {mayMove && <MoveLink />}
        </Buttons>
      )}
    </Alarm>
  )
}

export function MoveLink() {
  return (
    <Link to={paths.server} hash="move" lang="en" className={buttonClass({})}>
      {remedyTexts.move}
    </Link>
  )
}

/** The alarm for one of the person's attached channels. */
export function LostChannelNotice({ channel }: { channel: Channel }) {
  const copies = useLastCopies()
  const watchOnly = useWatchOnly()
  return (
    <Alarm
      title={texts.attachedTitle(channel.title)}
      cause={causeOfLoss(channel) ?? texts.attachedRefused}
      effect={texts.onlyAtHome}
    >
      {copies && <p>{copies}</p>}
      {!watchOnly && (
        <Buttons>
          {copies && <SendAllButton />}
          <Link to={paths.channels} className={buttonClass({})}>
            {channelTexts.attachedTitle}
          </Link>
        </Buttons>
      )}
    </Alarm>
  )
}

interface AlarmProps {
  title: string
  cause?: string
  effect: string
  children: ReactNode
}

function Alarm({ title, cause, effect, children }: AlarmProps) {
  return (
    <div role="alert" className={styles.lost}>
      <TriangleAlert size={24} aria-hidden="true" />
      <div>
        <p>
          <b>{asSentence(title)}</b> {cause} {effect}
        </p>
        {children}
      </div>
    </div>
  )
}
