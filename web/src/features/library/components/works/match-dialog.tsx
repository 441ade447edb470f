import { useQuery } from '@tanstack/react-query'
import { Film, Tv } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { Buttons } from '@/components/ui/page'
import { Rows } from '@/components/ui/rows'
import { toast } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { joinFacts } from '@/lib/language/lists'
import { commonTexts } from '@/lib/texts/common'
import { providerTexts, matchTexts as texts } from '@/lib/texts/lookups'
import { candidatesQuery, useSetMatch } from '../../api/matches'
import type { WorkDetails } from '../../core/work'
import styles from '../dialogs/dialogs.module.css'
import own from './match-dialog.module.css'

/** Lets the owner choose which entry of a provider describes a film or a series. */
export function MatchDialog({ work, onClose }: { work: WorkDetails; onClose: () => void }) {
  const [typed, setTyped] = useState(work.title)
  const [query, setQuery] = useState('')
  const found = useQuery(candidatesQuery(work.id, query))
  const save = useSetMatch(work.id)

  function choose(match: string) {
    const onSuccess = () => {
      onClose()
      toast({ text: match === 'none' ? texts.savedNone : texts.saved })
    }
    if (!save.isPending) save.mutate(match, { onSuccess })
  }

  function row(candidate: Schemas['Candidate']) {
    const { match, provider, url, title, original_title, year, plot, poster_url } = candidate
    const name = year === null ? title : `${title} (${year})`
    const facts = [
      url === work.source?.url && texts.current,
      original_title !== title && original_title,
      providerTexts[provider]?.name,
    ]
    const Icon = work.kind === 'film' ? Film : Tv
    return (
      <li key={match} className={own.candidate}>
        <div className={own.poster}>
          {poster_url ? <img src={poster_url} alt="" /> : <Icon aria-hidden="true" />}
        </div>
        <div className={own.name}>
          <bdi>{name}</bdi>
          <p>{joinFacts(facts)}</p>
        </div>
        <p className={own.plot} dir="auto" data-clamped>
          {plot}
        </p>
        <Button aria-label={texts.chooseOne(name)} onClick={() => choose(match)}>
          {texts.choose}
        </Button>
      </li>
    )
  }

  return (
    <Dialog
      wide
      title={texts.title(work.title)}
      onClose={onClose}
      onSubmit={() => (typed.trim() === query ? void found.refetch() : setQuery(typed.trim()))}
      actions={<Button onClick={onClose}>{commonTexts.cancel}</Button>}
    >
      <div className={styles.form}>
        <Field
          label={texts.query}
          value={typed}
          maxLength={200}
          onChange={(event) => setTyped(event.target.value)}
        />
        <Buttons>
          <Button look="primary" type="submit">
            {texts.search}
          </Button>
          {found.data && found.data.match !== 'automatic' && (
            <Button onClick={() => choose('automatic')}>{texts.automatic}</Button>
          )}
          {found.data?.match !== 'none' && (
            <Button onClick={() => choose('none')}>{texts.none}</Button>
          )}
        </Buttons>
        {save.error && (
          <p role="alert" className={styles.error}>
            {errorLine(save.error)}
          </p>
        )}
        <Answered query={found}>
          {({ candidates }) =>
            candidates.length > 0 ? (
              <Rows>{candidates.map(row)}</Rows>
            ) : (
              <p role="status" className={styles.text}>
                {query === '' ? texts.notSent : texts.nothing}
              </p>
            )
          }
        </Answered>
      </div>
    </Dialog>
  )
}
