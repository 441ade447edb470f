import { useMutation } from '@tanstack/react-query'
import { FileText } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { Group, Row, Rows } from '@/components/ui/rows'
import { toastError } from '@/components/ui/toast'
import { saveResponse } from '@/lib/download'
import { request } from '@/lib/http'
import { reportTexts as texts } from '@/lib/texts/admin/report'

/** In ms. The node waits for the other nodes. */
const WITHIN = 40_000

/** For administrators: saves the report for the developers as a file. */
export function BugReport() {
  const save = useMutation({
    mutationFn: async () =>
      saveResponse(await request('/api/admin/report', {}, { within: WITHIN }), texts.file),
    onError: toastError,
  })
  return (
    <Group title={texts.title} hint={texts.hint}>
      <Rows>
        <Row icon={FileText} name={texts.name} facts={[texts.content]}>
          <Button aria-disabled={save.isPending} onClick={() => save.isPending || save.mutate()}>
            {texts.save}
          </Button>
        </Row>
      </Rows>
    </Group>
  )
}
