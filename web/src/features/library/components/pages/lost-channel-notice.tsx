import { Link } from '@tanstack/react-router'
import { TriangleAlert } from 'lucide-react'
import { buttonClass } from '@/components/ui/button'
import { paths } from '@/config/paths'
import { useBotName } from '@/lib/bot-info'
import { asSentence } from '@/lib/language/sentences'
import { remedyTexts } from '@/lib/texts/admin/lost-channel'
import { lostChannelTexts as texts } from '@/lib/texts/storage'
import { useWatchOnly } from '@/lib/viewer'
import styles from './home-page.module.css'

/** Names both causes, because Telegram gives one error for a removed bot and for a deleted channel. */
export function LostChannelNotice({ admin }: { admin: boolean }) {
  const bot = useBotName()
  const watchOnly = useWatchOnly()
  return (
    <div role="alert" className={styles.lost}>
      <TriangleAlert size={24} aria-hidden="true" />
      <div>
        <p>
          <b>{asSentence(texts.title)}</b> {texts.effect}
        </p>
        {admin && !watchOnly ? (
          <>
            <ul lang="en" dir="ltr">
              <li>{remedyTexts.removed(bot)}</li>
              <li>{remedyTexts.deleted}</li>
            </ul>
            <Link to={paths.server} hash="move" lang="en" className={buttonClass({})}>
              {remedyTexts.move}
            </Link>
          </>
        ) : (
          <p>{texts.tellAdmin}</p>
        )}
      </div>
    </div>
  )
}
