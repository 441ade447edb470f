import { SquareArrowOutUpRight } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { authTexts } from '@/lib/texts/auth'

const texts = authTexts.inTelegram

/** The only site that may show this page in a frame. */
const TELEGRAM = 'https://web.telegram.org'

/**
 * Telegram's web clients show an app in a frame, where browsers send no cookies. This page asks the
 * client for a tab, which then logs in by `words`. A link could not do that: the client gives its
 * frame no right to open a tab that may download files.
 */
export function NewTab({ words }: { words: string }) {
  const open = () => {
    const url = `${window.location.origin}${paths.link}#tgWebAppData=${encodeURIComponent(words)}`
    const message = { eventType: 'web_app_open_link', eventData: { url } }
    window.parent.postMessage(JSON.stringify(message), TELEGRAM)
  }
  return (
    <Notice
      heading="h1"
      icon={<SquareArrowOutUpRight size={30} />}
      title={texts.needsTab.title}
      actions={
        <Button look="primary" onClick={open}>
          {texts.openTab}
        </Button>
      }
    >
      {texts.needsTab.text}
    </Notice>
  )
}
