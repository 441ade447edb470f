import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { ROOT } from '@/config/paths'
import { formatDay, formatSize, formatTaken, formatTime } from '@/lib/format'
import type { MediaFile } from '@/lib/media-file'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { usePath } from '../../api/folders'
import { fullName } from '../../core/folder-name'
import styles from './dialogs.module.css'

export function DetailsDialog({ file, onClose }: { file: MediaFile; onClose: () => void }) {
  const { path } = usePath(file.folder_id ?? ROOT)
  const texts = dialogTexts.facts
  const facts = [
    [texts.name, file.file_name],
    [texts.folder, path ? fullName(path, file.folder_id ?? ROOT) : null],
    [texts.size, formatSize(file.file_size)],
    [texts.length, file.duration === null ? null : formatTime(file.duration)],
    [texts.picture, file.width && file.height ? `${file.width} × ${file.height}` : null],
    [texts.type, file.mime_type],
    [texts.taken, file.taken_at && formatTaken(file.taken_at, true)],
    [texts.artist, file.song?.artist ?? null],
    [texts.album, file.song?.album ?? null],
    // oxlint-disable-next-line react/purity -- this text depends on the current date
    [texts.added, formatDay(file.created_at, new Date())],
  ] as const
  return (
    <Dialog
      title={file.label}
      onClose={onClose}
      actions={<Button onClick={onClose}>{commonTexts.close}</Button>}
    >
      <dl className={styles.facts}>
        {facts.map(
          ([name, value]) =>
            value !== null && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>
                  <bdi>{value}</bdi>
                </dd>
              </div>
            ),
        )}
      </dl>
    </Dialog>
  )
}
