import { useMutation, useQuery } from '@tanstack/react-query'
import { formatSize } from '@/lib/format'
import { lastCopiesQuery, sendLastCopies } from '@/lib/storage'
import { lastCopyTexts as texts } from '@/lib/texts/storage'
import { useWatchOnly } from '@/lib/viewer'
import { Button } from './button'
import { Group } from './rows'
import { toast, toastError } from './toast'

/** Returns a sentence that counts the person's last copies, if they have any and may send them. */
export function useLastCopies(): string | undefined {
  const { data } = useQuery({ ...lastCopiesQuery, enabled: !useWatchOnly() })
  return data?.files ? texts.count(data.files, formatSize(data.bytes)) : undefined
}

export function SendAllButton() {
  const send = useMutation({
    mutationFn: sendLastCopies,
    onSuccess: () => toast({ text: texts.sending }),
    onError: toastError,
  })
  return (
    <Button look="primary" onClick={() => send.isPending || send.mutate()}>
      {texts.sendAll}
    </Button>
  )
}

/** The part of Settings that sends the person's last copies to the storage channel. */
export function LastCopies() {
  const copies = useLastCopies()
  return (
    copies && (
      <Group title={texts.title} hint={copies}>
        <SendAllButton />
      </Group>
    )
  )
}
