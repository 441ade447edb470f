import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useRouter } from '@tanstack/react-router'
import { useRef, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { TextArea } from '@/components/ui/field'
import { toast } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import { errorLine } from '@/lib/error-words'
import { refreshLibrary } from '@/lib/library-key'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { correctionTexts as texts } from '@/lib/texts/works'
import { useSave } from '../../api/use-save'
import { describeWork, regroup, workQuery } from '../../api/works'
import { groupingOf, isChanged, lacksTitle, regroupingOf, withNewest } from '../../core/grouping'
import { MAIN_ROLES, withRole, workAddress, type WorkDetails } from '../../core/work'
import { WorkPoster } from '../cards/work-poster'
import dialog from '../dialogs/dialogs.module.css'
import styles from './edit-dialog.module.css'
import { GroupingFields } from './regroup-dialog'

/** The server stores no larger poster, in pixels, and no longer plot. */
const POSTER_SIDE = 750
const LONGEST_PLOT = 5_000

/** Returns a picture as the data: URL of a JPEG that fits into a request. */
async function readPoster(file: File): Promise<string> {
  const picture = await createImageBitmap(file)
  const scale = Math.min(1, POSTER_SIDE / Math.max(picture.width, picture.height))
  const canvas = document.createElement('canvas')
  canvas.width = Math.ceil(picture.width * scale)
  canvas.height = Math.ceil(picture.height * scale)
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('no canvas')
  context.imageSmoothingQuality = 'high'
  context.drawImage(picture, 0, 0, canvas.width, canvas.height)
  picture.close()
  return canvas.toDataURL('image/jpeg', 0.92)
}

const videosOf = (work: WorkDetails) => withRole(work.files, ...MAIN_ROLES, 'extra')

interface EditDialogProps {
  work: WorkDetails
  /** The page of the work is open. It follows the files. */
  isShown: boolean
  onClose: () => void
}

/** Corrects the title, the poster and the plot of a film or a series, with all its videos. It sends only what has changed. */
export function EditDialog({ work, isShown, onClose }: EditDialogProps) {
  const client = useQueryClient()
  const { history } = useRouter()
  const files = videosOf(work)
  const [form, setForm] = useState(() => groupingOf(files))
  const chooser = useRef<HTMLInputElement>(null)
  const [plot, setPlot] = useState(work.plot ?? '')
  /** A data: URL; empty = the poster is reset. */
  const [poster, setPoster] = useState<string>()
  const read = useMutation({ mutationFn: readPoster, onSuccess: (url) => setPoster(url) })
  const save = useSave(async () => {
    const description = {
      plot: plot === (work.plot ?? '') ? undefined : plot,
      poster: poster?.slice(poster.indexOf(',') + 1),
    }
    // The poster and the plot come first. They then follow the files to their new title.
    if (description.plot !== undefined || poster !== undefined)
      await describeWork(client, work.id, description)
    if (!isChanged(files, form)) return work
    // Videos may have arrived, left or been corrected while this dialog was open.
    const now = videosOf(await client.query({ ...workQuery(work.id), staleTime: 0, retry: false }))
    const hasOnlyFile = files.length === 1 && now.some(({ id }) => id === files[0]?.id)
    const newest = withNewest(form, files, now)
    const corrected = await regroup(regroupingOf(now, newest, hasOnlyFile && now.length === 1))
    // Only a request for a single file has its role and its episode.
    if (corrected && hasOnlyFile && now.length > 1)
      await regroup(regroupingOf(files, { ...newest, id: corrected.id }))
    toast({ text: texts.regrouped })
    void refreshLibrary(client)
    return corrected
  })
  const problem = save.error ? errorLine(save.error) : read.isError && texts.badPicture
  return (
    <Dialog
      wide
      title={texts.editTitle(work.title)}
      onClose={onClose}
      onSubmit={() =>
        save.mutate(undefined, {
          onSuccess: (saved) => {
            onClose()
            if (isShown && saved?.id !== work.id)
              history.replace(saved ? workAddress(saved) : paths.photos)
          },
        })
      }
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button
            look="primary"
            type="submit"
            disabled={read.isPending || save.isPending || lacksTitle(form)}
          >
            {dialogTexts.save}
          </Button>
        </>
      }
    >
      <div className={styles.columns}>
        <div className={styles.picture}>
          <div className={styles.preview}>
            {poster ? (
              <img src={poster} alt="" />
            ) : (
              <WorkPoster work={poster === '' ? { ...work, poster_url: null } : work} />
            )}
          </div>
          <Button onClick={() => chooser.current?.click()}>{texts.choosePoster}</Button>
          <Button
            disabled={!(poster ?? work.poster_chosen)}
            onClick={() => setPoster(work.poster_chosen ? '' : undefined)}
          >
            {texts.resetPoster}
          </Button>
          <input
            ref={chooser}
            type="file"
            accept="image/*"
            aria-label={texts.choosePoster}
            hidden
            onChange={({ target }) => {
              const file = target.files?.[0]
              if (file) read.mutate(file)
              // The same file can then be chosen again.
              target.value = ''
            }}
          />
        </div>
        <div className={dialog.form}>
          <GroupingFields form={form} ofOneFile={files.length === 1} onChange={setForm} />
          <TextArea
            label={texts.plot}
            rows={4}
            maxLength={LONGEST_PLOT}
            value={plot}
            onChange={({ target }) => setPlot(target.value)}
          />
          <p className={dialog.text}>{texts.plotHint}</p>
        </div>
      </div>
      {problem && (
        <p role="alert" className={dialog.error}>
          {problem}
        </p>
      )}
    </Dialog>
  )
}
