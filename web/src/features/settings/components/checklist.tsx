import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Circle, CircleCheck } from 'lucide-react'
import { useEffect } from 'react'
import { Button, buttonClass } from '@/components/ui/button'
import { Buttons } from '@/components/ui/page'
import { Group, Row, Rows } from '@/components/ui/rows'
import { toast, toastError } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { saveResponse } from '@/lib/download'
import { call } from '@/lib/http'
import { checklistTexts as texts } from '@/lib/texts/admin/checklist'
import { useDebounced } from '@/lib/use-debounced'
import { checklistQuery, useChangeChecklist } from '../api/checklist'
import { useKeepSuggested } from '../api/storage'

type Step = Schemas['ChecklistStep']

const places = {
  films: { to: paths.channels },
  photos: { to: paths.library },
  posters: { to: paths.settings, hash: 'lookups' },
  television: { to: paths.settings, hash: 'devices' },
  family: { to: paths.people },
}

/** In ms. During an upload or a scan, the list is read again only when the library rests. */
const AFTER_CHANGES = 1_500

/** For administrators, on Home: what is left to do after the set-up. `revision` is the library's. */
export function Checklist({ revision = 0 }: { revision?: number }) {
  const client = useQueryClient()
  const list = useQuery(checklistQuery).data
  const rested = useDebounced(revision, AFTER_CHANGES)
  useEffect(() => {
    // A dismissed list is never stale.
    void client.refetchQueries({ ...checklistQuery, stale: true }, { cancelRefetch: false })
  }, [client, rested])
  const change = useChangeChecklist()
  if (!list || list.dismissed) return null
  const { steps } = list
  const dismiss = async () => {
    await change.mutateAsync({ dismissed: true })
    const run = () => change.mutate({ dismissed: false })
    toast({ text: texts.dismissed, action: { label: texts.undo, run } })
  }
  return (
    <Group
      title={texts.title}
      hint={texts.count(steps.filter(({ done }) => done).length, steps.length)}
    >
      <Rows>
        {steps.map((step) => (
          <Row
            key={step.name}
            icon={step.done ? CircleCheck : Circle}
            name={texts.steps[step.name].title}
            facts={[step.done ? texts.done : step.busy ? texts.busy : texts.steps[step.name].why]}
          >
            {!step.done && !step.busy && <Action step={step} />}
          </Row>
        ))}
      </Rows>
      <Buttons>
        <Button onClick={() => void dismiss().catch(() => undefined)}>{texts.dismiss}</Button>
      </Buttons>
    </Group>
  )
}

function Action({ step: { name, folder } }: { step: Step }) {
  if (name === 'recovery_key') return <SaveKey />
  if (folder) return <KeepPhotos folder={folder} />
  return (
    <Link {...places[name]} className={buttonClass({})}>
      {texts.steps[name].action}
    </Link>
  )
}

function SaveKey() {
  const change = useChangeChecklist()
  const save = useMutation({
    mutationFn: async () => {
      const { recovery_key } = await call('GET /api/admin/backup', {})
      await saveResponse(new Response(`${recovery_key}\n`), texts.keyFile)
      toast({ text: texts.keySaved })
      change.mutate({ key_saved: true })
    },
    onError: toastError,
  })
  return <Button onClick={() => save.mutate()}>{texts.steps.recovery_key.action}</Button>
}

function KeepPhotos({ folder: { id, name } }: { folder: NonNullable<Step['folder']> }) {
  const client = useQueryClient()
  const keep = useKeepSuggested({ folder_id: id, name })
  const onSuccess = () => void client.invalidateQueries(checklistQuery)
  return (
    <Button title={name} onClick={() => keep.mutate(undefined, { onSuccess })}>
      {texts.keepFolder(name)}
    </Button>
  )
}
