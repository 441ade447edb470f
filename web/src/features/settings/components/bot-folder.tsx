import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { commonTexts } from '@/lib/texts/common'
import { botFolderTexts as texts } from '@/lib/texts/settings'
import { botFolderQuery, useSetBotFolder } from '../api/bot-folder'
import { FolderRows } from './folder-rows'
import styles from './settings-page.module.css'

/** Says which folder receives the files that the person sends to the bot, and changes it. */
export function BotFolder() {
  const query = useQuery(botFolderQuery)
  const [open, setOpen] = useState(false)
  return (
    <>
      <section className={styles.setting}>
        <div className={styles.explanation}>
          <h3>{texts.title}</h3>
          {query.data?.unavailable && <p className={styles.problem}>{texts.unavailable}</p>}
          <Answered query={query}>{(chosen) => <p>{whereFilesGo(chosen)}</p>}</Answered>
        </div>
        <Button onClick={() => setOpen(true)}>{texts.choose}</Button>
      </section>
      {open && <ChooseDialog onClose={() => setOpen(false)} />}
    </>
  )
}

function whereFilesGo({ name, owner_name }: Schemas['BotFolder']): string {
  if (name === null) return texts.toTop
  return owner_name === null ? texts.toFolder(name) : texts.toShared(name, owner_name)
}

function ChooseDialog({ onClose }: { onClose: () => void }) {
  const save = useSetBotFolder()
  const choose = (id: number | null) => save.mutate(id, { onSuccess: onClose })
  return (
    <Dialog
      wide
      title={texts.title}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button onClick={() => choose(null)}>{texts.top}</Button>
        </>
      }
    >
      <div className={styles.form}>
        <p>{texts.chooseText}</p>
        <FolderRows offers={({ access }) => access !== 'view'} chosen={[]}>
          {(id, path) => (
            <Button aria-label={texts.useNamed(path)} onClick={() => choose(id)}>
              {texts.use}
            </Button>
          )}
        </FolderRows>
        {save.error && (
          <p role="alert" className={styles.problem}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}
