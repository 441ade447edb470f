import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { FolderOpen, FolderX, ListFilter, Megaphone, Popcorn, Send } from 'lucide-react'
import { buttonClass, ButtonLink } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { Page } from '@/components/ui/page'
import { paths } from '@/config/paths'
import type { Folder } from '@/lib/media-file'
import { botInfoQuery, useBotName } from '@/lib/bot-info'
import { channelTexts } from '@/lib/texts/channels'
import { appTexts } from '@/lib/texts/common'
import { emptyTexts as texts } from '@/lib/texts/library'
import { useWatchOnly } from '@/lib/viewer'

/** Says that a folder is empty, and how something gets there. Without a folder: the whole library. */
export function EmptyFolder({ folder, ofChannel }: { folder?: Folder; ofChannel?: boolean }) {
  const bot = useQuery(botInfoQuery).data
  const name = useBotName()
  if (useWatchOnly())
    return (
      <Notice icon={<Popcorn size={30} />} title={folder ? texts.folder : texts.nothingToWatch} />
    )
  if (ofChannel)
    return (
      <Notice icon={<Megaphone size={30} />} title={texts.folder}>
        {texts.postsAppear}
      </Notice>
    )
  if (folder?.access === 'view')
    return (
      <Notice icon={<FolderOpen size={30} />} title={texts.folder}>
        {texts.ownerAdds(folder.owner_name ?? '')}
      </Notice>
    )
  return (
    <Notice
      icon={folder ? <FolderOpen size={30} /> : <Popcorn size={30} />}
      title={folder ? texts.folder : texts.library}
      actions={
        <>
          {!folder && (
            <Link to={paths.channels} className={buttonClass({ look: 'primary' })}>
              <Megaphone size={18} aria-hidden="true" />
              <span>{channelTexts.attachTitle}</span>
            </Link>
          )}
          {bot && (
            <ButtonLink
              look={folder ? 'primary' : 'quiet'}
              href={`https://t.me/${bot.username}`}
              target="_blank"
              rel="noreferrer"
            >
              <Send size={18} aria-hidden="true" />
              <span>{texts.openBot(`@${bot.username}`)}</span>
            </ButtonLink>
          )}
        </>
      }
    >
      {folder ? texts.sendAndMove(name) : texts.sendFirst(name)}
    </Notice>
  )
}

/** Says how files get into the library, unless the login can only watch. */
export function HowToAdd({ text }: { text: string }) {
  return useWatchOnly() ? null : text
}

export function NothingMatches() {
  return <Notice icon={<ListFilter size={30} />} title={texts.filtered} />
}

/** The screen of a folder or a series that is no longer there. */
export function GonePage({ title, hint }: { title: string; hint: string }) {
  return (
    <Page name={title}>
      <Notice
        heading="h1"
        icon={<FolderX size={30} />}
        title={title}
        actions={
          <Link to={paths.library} className={buttonClass({ look: 'primary' })}>
            {appTexts.toLibrary}
          </Link>
        }
      >
        {hint}
      </Notice>
    </Page>
  )
}
