import { useMutation } from '@tanstack/react-query'
import { Button } from '@/components/ui/button'
import { saveResponse } from '@/lib/download'
import { reportTexts as texts } from '@/lib/texts/admin/report'
import { readReport } from '../api/setup'
import { Problem } from './problem'
import styles from './setup.module.css'

/** Saves the report for the developers as a file. */
export function BugReport() {
  const save = useMutation({ mutationFn: async () => saveResponse(await readReport(), texts.file) })
  return (
    <details>
      <summary className={styles.progress}>{texts.title}</summary>
      <div className={styles.page}>
        <p>{texts.hint}</p>
        <div>
          <Button onClick={() => save.mutate()}>{texts.save}</Button>
        </div>
        <Problem error={save.error} />
      </div>
    </details>
  )
}
