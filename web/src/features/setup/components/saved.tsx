import { useQuery } from '@tanstack/react-query'
import { CircleCheck } from 'lucide-react'
import { ButtonLink } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { ask } from '@/lib/request'
import { firstLoginTexts as texts, setupTexts } from '@/lib/texts/admin/setup'

/** The end of a set-up that logs nobody in, as that of an invited machine. It waits until the node serves the library. */
export function Saved({ result }: { result?: string }) {
  const { status } = useQuery({
    queryKey: ['started'],
    queryFn: async () => (await ask('/api/auth/bot-info', {}, { home: true })).ok,
    retry: 60,
    retryDelay: 1_000,
  })
  return (
    <Notice
      heading="h1"
      role="status"
      icon={<CircleCheck size={30} />}
      title={texts.title}
      actions={
        status !== 'pending' && (
          <ButtonLink look="primary" href={paths.library}>
            {setupTexts.openLibrary}
          </ButtonLink>
        )
      }
    >
      {result} {status === 'pending' && texts.starting} {status === 'error' && texts.notStarted}
    </Notice>
  )
}
