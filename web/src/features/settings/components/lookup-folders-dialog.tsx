import { Tag } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { commonTexts } from '@/lib/texts/common'
import { lookupTexts as texts } from '@/lib/texts/lookups'
import { useSetLookups } from '../api/lookups'
import { FolderChoices, YesOrNo } from './folder-choices'
import styles from './settings-page.module.css'

interface Props {
  lookups: Schemas['Lookups']
  onClose: () => void
}

/** Lets an owner choose the folders whose titles may be sent to a provider. */
export function LookupFoldersDialog({ lookups, onClose }: Props) {
  const [chosen, setChosen] = useState(lookups.folder_ids)
  const [releases, setReleases] = useState(lookups.releases)
  const save = useSetLookups()

  return (
    <Dialog
      wide
      title={texts.choose}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button
            look="primary"
            onClick={() => save.mutate({ folder_ids: chosen, releases }, { onSuccess: onClose })}
          >
            {texts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <p>{texts.chooseText}</p>
        <FolderChoices
          offers={({ access }) => access === 'owner'}
          chosen={chosen}
          onChange={setChosen}
        />
        <Rows>
          <Row icon={Tag} name={texts.releases} facts={[texts.releasesHint]}>
            <YesOrNo label={texts.releases} value={releases} onChange={setReleases} />
          </Row>
        </Rows>
        {save.error && (
          <p role="alert" className={styles.problem}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}
