import { useQueries, useQuery } from '@tanstack/react-query'
import { UserPlus } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { Choice } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Group, Row, Rows } from '@/components/ui/rows'
import { toast } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { useFolderSearch } from '@/lib/folders'
import { call } from '@/lib/http'
import type { Folder } from '@/lib/media-file'
import { type Right, rightChoice } from '@/lib/right-choice'
import { joinTexts as texts } from '@/lib/texts/admin/people'
import { commonTexts } from '@/lib/texts/common'
import { useChange } from '../api/account'
import { everybodyQuery, joinRequestsQuery, useAnswerJoinRequest } from '../api/join-requests'
import { FolderRows } from './folder-rows'
import styles from './settings-page.module.css'

type Request = Schemas['JoinRequest']

/** For administrators: the people who have asked the bot to join. It shows nothing while nobody waits. */
export function JoinRequests() {
  const waiting = useQuery(joinRequestsQuery).data ?? []
  const change = useChange()
  const [allowing, setAllowing] = useState<Request>()
  const refuse = ({ id, name }: Request) =>
    change(async () => {
      await call('PUT /api/admin/join-requests/{id}', { path: { id }, body: { state: 'refused' } })
      toast({ text: texts.refused(name) })
    })
  // By the time of a late answer, the dialog of the next person may be open.
  const close = () => setAllowing((now) => (now?.id === allowing?.id ? undefined : now))
  return (
    <>
      {waiting.length > 0 && (
        <Group title={texts.title} hint={texts.hint}>
          <Rows>
            {waiting.map((request) => (
              <Row
                key={request.id}
                icon={UserPlus}
                name={request.name}
                facts={[
                  request.username === null ? texts.noUsername : `@${request.username}`,
                  texts.telegramId(request.telegram_id),
                ]}
              >
                <Button
                  look="primary"
                  aria-label={texts.allowNamed(request.name)}
                  onClick={() => setAllowing(request)}
                >
                  {texts.allow}
                </Button>
                <Button
                  aria-label={texts.refuseNamed(request.name)}
                  onClick={() => refuse(request)}
                >
                  {texts.refuse}
                </Button>
              </Row>
            ))}
          </Rows>
        </Group>
      )}
      {allowing && <AllowDialog request={allowing} onClose={close} />}
    </>
  )
}

/** Offers the administrator's own folders, and allows the person with them. */
function AllowDialog({ request, onClose }: { request: Request; onClose: () => void }) {
  const { query, more } = useFolderSearch('')
  const [rights, setRights] = useState(new Map<number, Right>())
  const answer = useAnswerJoinRequest(request.id, () => {
    onClose()
    toast({ text: texts.allowed(request.name) })
  })
  const having = (right: Right) => [...rights.keys()].filter((id) => rights.get(id) === right)
  const allow = () =>
    answer.mutate({
      state: 'allowed',
      view_folder_ids: having('view'),
      add_folder_ids: having('add'),
    })

  function list(first: Folder[]) {
    const isOwn = ({ access }: Folder) => access === 'owner'
    if (!more && !first.some(isOwn)) return <p>{texts.noFolders}</p>
    return (
      <>
        <p>{texts.allowText}</p>
        <FolderRows offers={isOwn} chosen={[...rights.keys()]}>
          {(id, path, above, folder) => (
            <RightChoice
              {...{ id, path, folder, above, rights }}
              onChange={(right) => setRights(new Map(rights).set(id, right))}
            />
          )}
        </FolderRows>
      </>
    )
  }

  return (
    <Dialog
      wide
      title={texts.allowNamed(request.name)}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" onClick={allow}>
            {texts.allow}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <Answered query={query}>{list}</Answered>
        {answer.error && (
          <p role="alert" className={styles.problem}>
            {errorLine(answer.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}

interface RightChoiceProps {
  id: number
  path: string
  /** Missing if it has been deleted. */
  folder?: Folder
  above: Folder[]
  rights: Map<number, Right>
  onChange: (right: Right) => void
}

/** The person cannot get less than everybody has, or than a folder above gives them. */
function RightChoice({ id, path, folder, above, rights, onChange }: RightChoiceProps) {
  const ofEverybody = useQueries({
    queries: above
      .concat(folder ?? [])
      .filter(({ shared }) => shared)
      .map(({ id }) => everybodyQuery(id)),
  })
  const unknown = ofEverybody.find(({ data }) => data === undefined)
  if (unknown) return unknown.error && <p role="alert">{errorLine(unknown.error)}</p>
  const given = [
    ...ofEverybody.map(({ data }) => ({ right: data, text: texts.likeAll })),
    ...above.map(({ id, name }) => ({ right: rights.get(id), text: texts.likeFolder(name) })),
  ]
    .filter(({ right }) => right === 'view' || right === 'add')
    .map(({ right, text }) => ({ can_add: right === 'add', text }))
  const choice = rightChoice(texts, rights.get(id) ?? 'none', given)
  return <Choice label={path} {...choice} onChange={onChange} />
}
