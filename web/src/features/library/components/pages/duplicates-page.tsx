import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { CopyCheck, File } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { Page, PageHeader } from '@/components/ui/page'
import { Row, Rows } from '@/components/ui/rows'
import styles from '@/components/ui/rows.module.css'
import { ROOT } from '@/config/paths'
import { foldersQuery } from '@/lib/folders'
import { formatDay, formatSize } from '@/lib/format'
import type { MediaFile } from '@/lib/media-file'
import { screenNames } from '@/lib/texts/common'
import { duplicateTexts as texts } from '@/lib/texts/library'
import { usePendingChanges } from '../../api/changes'
import { duplicatesQuery } from '../../api/duplicates'
import { filesAfter } from '../../core/change'
import { fullName } from '../../core/folder-name'
import { isLoading, Loaded } from '../lists/loaded'
import { useTools } from '../tools/tools'

/** Groups of files that are the same document in Telegram. One of each can be kept. */
export function DuplicatesPage() {
  const tools = useTools()
  const duplicates = useQuery(duplicatesQuery)
  const ids = duplicates.data?.flatMap(({ files }) => files.map((file) => file.folder_id))
  const folders = useQuery({
    ...foldersQuery(ids ?? []),
    enabled: ids !== undefined,
    placeholderData: keepPreviousData,
  })
  const changes = usePendingChanges()
  const sources = [duplicates, folders]
  const groups = (duplicates.data ?? [])
    .map(({ files }) => filesAfter(files, changes))
    .filter((files) => files.length > 1)

  const remove = (files: MediaFile[]) =>
    tools.remove({
      items: files.map((file) => ({ type: 'file', file })),
      unloaded: [],
      keepSubtitles: true,
    })

  return (
    <Page name={screenNames.duplicates} busy={isLoading(sources)}>
      <PageHeader title={screenNames.duplicates} below={groups.length > 0 ? texts.explained : ''}>
        {groups.length > 1 && (
          <Button onClick={() => remove(groups.flatMap((files) => files.slice(1)))}>
            {texts.keepOldest}
          </Button>
        )}
      </PageHeader>
      <Loaded sources={sources}>
        {groups.length === 0 && (
          <Notice icon={<CopyCheck size={30} />} title={texts.none}>
            {texts.noneHint}
          </Notice>
        )}
        {groups.map((files) => (
          <section key={files[0]?.id} className={styles.group}>
            <h2>
              <bdi>{files[0]?.label}</bdi>
              <small>{`${texts.copies(files.length)} · ${formatSize(files[0]?.file_size ?? 0)}`}</small>
            </h2>
            <Rows>
              {files.map((file) => {
                const folder = fullName(folders.data ?? [], file.folder_id ?? ROOT)
                return (
                  <Row
                    key={file.id}
                    icon={File}
                    name={file.file_name}
                    facts={[folder, formatDay(file.created_at, new Date())]}
                  >
                    <Button
                      data-item
                      data-first-focus
                      aria-label={texts.keepNamed(file.file_name, folder)}
                      onClick={() => remove(files.filter((other) => other !== file))}
                    >
                      {texts.keep}
                    </Button>
                  </Row>
                )
              })}
            </Rows>
          </section>
        ))}
      </Loaded>
    </Page>
  )
}
