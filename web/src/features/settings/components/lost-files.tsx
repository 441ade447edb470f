import { useInfiniteQuery } from '@tanstack/react-query'
import { FileX } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { Group, Row, Rows } from '@/components/ui/rows'
import { formatSize } from '@/lib/format'
import { lostFileTexts as texts } from '@/lib/texts/storage'
import { lostFilesQuery } from '../api/storage'
import styles from './lost-files.module.css'

/** The person's files that are neither in Telegram nor at home, and the command that brings them back. */
export function LostFiles() {
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery(lostFilesQuery)
  const total = data?.pages[0]?.total
  if (!total) return null
  const files = data.pages.flatMap((page) => page.files)
  return (
    <Group title={texts.title} hint={texts.hint(total)}>
      <code className={styles.command}>{texts.command(location.origin)}</code>
      <Rows>
        {files.map(({ id, path, source, size }) => (
          <Row
            key={id}
            icon={FileX}
            name={path}
            facts={[formatSize(size), source && texts.source(source)]}
          />
        ))}
      </Rows>
      {hasNextPage && <Button onClick={() => void fetchNextPage()}>{texts.more}</Button>}
    </Group>
  )
}
