import { Link } from '@tanstack/react-router'
import { TriangleAlert } from 'lucide-react'
import { buttonClass } from '@/components/ui/button'
import { paths } from '@/config/paths'
import { useBotName } from '@/lib/bot-info'
import { moveTexts, lostChannelTexts as texts } from '@/lib/texts/storage'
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
          <b>{texts.title}.</b> {texts.effect}
        </p>
        {admin && !watchOnly ? (
          <>
            <ul>
              <li>{texts.removed(bot)}</li>
              <li>{texts.deleted}</li>
            </ul>
            <Link to={paths.server} hash="move" className={buttonClass({})}>
              {moveTexts.open}
            </Link>
          </>
        ) : (
          <p>{texts.tellAdmin}</p>
        )}
      </div>
    </div>
  )
}
