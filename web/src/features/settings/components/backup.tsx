import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { InEnglish } from '@/components/ui/in-english'
import { Buttons } from '@/components/ui/page'
import { toast, toastError } from '@/components/ui/toast'
import { copyText } from '@/lib/copy-text'
import { errorLine } from '@/lib/error-words'
import { formatMoment } from '@/lib/format'
import { backupTexts as texts, changeKeyTexts } from '@/lib/texts/admin/backup'
import { backupQuery, useBackUpNow } from '../api/backup'
import { useChangeChecklist } from '../api/checklist'
import { ChangeKeyDialog } from './change-key-dialog'
import styles from './settings-page.module.css'

/** For administrators: the newest backup of the library, and the key that restores it. */
export function Backup() {
  const { data, error, dataUpdatedAt } = useQuery(backupQuery)
  const backUp = useBackUpNow()
  const checklist = useChangeChecklist()
  const [shown, setShown] = useState(false)
  const [change, setChange] = useState<'none' | 'asking' | 'begun'>('none')

  function state(): string {
    if (!data) return error ? errorLine(error) : texts.loading
    if (data.busy) return texts.busy
    if (data.problem !== null) return data.problem
    if (data.made_at === null) return texts.due
    return texts.made(formatMoment(data.made_at, new Date(dataUpdatedAt)))
  }

  async function copy(key: string) {
    const copied = await copyText(key)
    toast({ text: copied ? texts.copied : texts.notCopied, failure: !copied })
    if (copied) checklist.mutate({ key_saved: true })
  }

  return (
    <>
      <section lang="en" dir="ltr" className={styles.setting}>
        <div className={styles.explanation}>
          <h3>{texts.backup}</h3>
          <p>{texts.backupHint}</p>
          <p role="status">{state()}</p>
        </div>
        <Button onClick={() => backUp.mutate(undefined, { onError: toastError })}>
          {texts.now}
        </Button>
      </section>
      <section lang="en" dir="ltr" className={styles.setting}>
        <div className={styles.explanation}>
          <h3>{texts.key}</h3>
          <p>{texts.keyHint}</p>
          {shown && data && <code className={styles.key}>{data.recovery_key}</code>}
          {data && (data.changing_key || change === 'begun') && (
            <p role="status">
              {data.changing_key ? changeKeyTexts.changing : changeKeyTexts.changed}
            </p>
          )}
        </div>
        {data && (
          <Buttons>
            <Button onClick={() => setShown(!shown)}>{shown ? texts.hide : texts.show}</Button>
            <Button onClick={() => void copy(data.recovery_key)}>{texts.copy}</Button>
            {/* A disabled button could not get the focus back from the dialog. */}
            <Button
              aria-disabled={data.changing_key}
              onClick={() => data.changing_key || setChange('asking')}
            >
              {changeKeyTexts.open}
            </Button>
          </Buttons>
        )}
      </section>
      {change === 'asking' && (
        <InEnglish>
          <ChangeKeyDialog onChanged={() => setChange('begun')} onClose={() => setChange('none')} />
        </InEnglish>
      )}
    </>
  )
}
