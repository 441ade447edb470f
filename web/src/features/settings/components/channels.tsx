import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button, buttonClass } from '@/components/ui/button'
import { ChannelRow } from '@/components/ui/channel-row'
import { Choice, optionsOf } from '@/components/ui/choice'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { LastCopies } from '@/components/ui/last-copies'
import { Buttons } from '@/components/ui/page'
import { Group, Rows } from '@/components/ui/rows'
import { paths } from '@/config/paths'
import { type Channel, channelsQuery, isScanning, POLL_CHANNELS } from '@/lib/channels'
import { channelTexts as texts } from '@/lib/texts/channels'
import { useChannelContent, useDetachChannel, useScanChannel } from '../api/channels'
import { AttachChannel } from './attach-channel'
import styles from './channels.module.css'

/** The person's attached channels, and the way to attach another one. */
export function Channels() {
  const query = useQuery({ ...channelsQuery, refetchInterval: POLL_CHANNELS })
  return (
    <Answered query={query}>
      {({ channels, candidates }) => (
        <div className={styles.channels}>
          {channels.length > 0 && (
            <Group title={texts.attachedTitle}>
              <Rows>
                {channels.map((channel) => (
                  <Attached key={channel.id} channel={channel} />
                ))}
              </Rows>
            </Group>
          )}
          <LastCopies />
          <AttachChannel candidates={candidates} />
        </div>
      )}
    </Answered>
  )
}

function Attached({ channel }: { channel: Channel }) {
  const { title, folder_id } = channel
  const scan = useScanChannel(channel)
  const detach = useDetachChannel(channel)
  const [asking, setAsking] = useState(false)
  return (
    <ChannelRow channel={channel} below={<Content channel={channel} />}>
      <Buttons>
        <Link
          to={paths.folder}
          params={{ folderId: folder_id }}
          aria-label={texts.openNamed(title)}
          className={buttonClass({})}
        >
          {texts.open}
        </Link>
        <Button
          aria-label={texts.scanNamed(title)}
          disabled={isScanning(channel) || scan.isPending}
          onClick={() => scan.mutate()}
        >
          {texts.scan}
        </Button>
        <Button
          aria-label={texts.detachNamed(title)}
          disabled={detach.isPending}
          onClick={() => setAsking(true)}
        >
          {texts.detach}
        </Button>
      </Buttons>
      {asking && (
        <ConfirmDialog
          title={texts.detachTitle(title)}
          text={[texts.detachText, channel.state !== 'no_access' && texts.canAttachAgain]
            .filter(Boolean)
            .join(' ')}
          confirm={texts.detach}
          danger
          onClose={() => setAsking(false)}
          onConfirm={() => {
            setAsking(false)
            detach.mutate()
          }}
        >
          <p>{texts.lastCopiesStay}</p>
        </ConfirmDialog>
      )}
    </ChannelRow>
  )
}

/** Says where the pictures of a channel appear, and lets the owner correct that. */
function Content({ channel }: { channel: Channel }) {
  const { title, found_content, chosen_content } = channel
  const change = useChannelContent(channel)
  return (
    <div className={styles.content}>
      <Choice<keyof typeof texts.contents>
        label={texts.contentOf(title)}
        options={optionsOf(texts.contents)}
        value={chosen_content ?? 'automatic'}
        onChange={(content) => change.mutate({ content })}
      />
      <p>{texts.contentHints[chosen_content ?? found_content]}</p>
    </div>
  )
}
