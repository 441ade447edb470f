import { Download } from 'lucide-react'
import { KindIcon } from '@/components/ui/kind-icon'
import { Notice } from '@/components/ui/notice'
import { formatSize } from '@/lib/format'
import type { MediaFile } from '@/lib/media-file'
import { playerTexts } from '@/lib/texts/player'
import { DownloadLink } from './download-link'
import { Stage } from './stage'

/** A file that a browser does not show. */
export function DocumentStage({ file }: { file: MediaFile }) {
  return (
    <Stage file={file}>
      <Notice
        icon={<KindIcon kind="document" size={30} />}
        title={file.file_name}
        actions={
          <DownloadLink look="primary" large data-first-focus file={file}>
            <Download size={20} aria-hidden="true" />
            {playerTexts.downloadSize(formatSize(file.file_size))}
          </DownloadLink>
        }
      >
        {playerTexts.noPreview}
      </Notice>
    </Stage>
  )
}
