import { Copy, File, Folder, PencilLine, Trash2 } from 'lucide-react'
import { useState } from 'react'
import { IconButton } from '@/components/ui/button'
import { copyAndSay } from '@/components/ui/copy'
import { Row } from '@/components/ui/rows'
import { toast, toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { sayDay } from '@/lib/format'
import { call } from '@/lib/http'
import { linkTexts as texts } from '@/lib/texts/links'
import { useLinkChange } from '../../api/links'

interface LinkRowProps {
  link: Schemas['Link']
  /** What the row shows first. */
  title: string
  onChange?: () => void
}

/** A public link, which can be copied and revoked. */
export function LinkRow({ link, title, onChange }: LinkRowProps) {
  const { id, url, name = '', file_id, has_password, with_location, created_at, expires_at } = link
  const [now] = useState(() => new Date())
  const change = useLinkChange()
  const revoke = () =>
    change.mutate(
      () =>
        call('DELETE /api/links/{id}', { path: { id } }).then(() => toast({ text: texts.revoked })),
      { onError: toastError },
    )
  return (
    <Row
      icon={file_id === null ? Folder : File}
      name={title}
      facts={[
        sayDay(texts.created, created_at, now),
        link.in_trash ? texts.inTrash : sayDay(texts.until, expires_at, now),
        has_password && texts.hasPassword,
        with_location && texts.hasLocation,
      ]}
      below={
        url !== null &&
        url !== title && (
          <p>
            <bdi>{url}</bdi>
          </p>
        )
      }
    >
      {url !== null && (
        <IconButton label={texts.copy(name)} onClick={() => void copyAndSay(url, texts.copied)}>
          <Copy size={18} />
        </IconButton>
      )}
      {onChange && (
        <IconButton label={texts.change(name)} onClick={onChange}>
          <PencilLine size={18} />
        </IconButton>
      )}
      <IconButton label={texts.revoke(name)} data-item onClick={revoke}>
        <Trash2 size={18} />
      </IconButton>
    </Row>
  )
}
