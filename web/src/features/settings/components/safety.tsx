import { useQuery } from '@tanstack/react-query'
import { DatabaseBackup, House, Images } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { Meter } from '@/components/ui/meter'
import { Group, Row, Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { formatSize } from '@/lib/format'
import { safetyTexts as texts } from '@/lib/texts/admin/storage'
import { keepTexts } from '@/lib/texts/keeps'
import { backupQuery } from '../api/backup'
import { safetyQuery, useKeepSuggested } from '../api/storage'

/** In ms. The nodes fetch their copies after a backup was made. */
const POLL_BACKUP = 10_000

/** For administrators: how much of the library would outlive its channel, and what else should. */
export function Safety() {
  const safety = useQuery(safetyQuery).data
  const nodes = useQuery({ ...backupQuery, refetchInterval: POLL_BACKUP }).data?.nodes
  if (!safety || safety.all.files === 0) return null
  const { all, at_home, room_needed, suggested } = safety
  return (
    <Group title={texts.title} hint={texts.hint}>
      <Rows>
        <Row
          icon={House}
          name={texts.atHome(at_home.files, all.files)}
          facts={[
            texts.bytes(formatSize(at_home.bytes), formatSize(all.bytes)),
            room_needed > 0 && texts.roomNeeded(formatSize(room_needed)),
          ]}
          below={<Meter label={texts.title} part={at_home.bytes / all.bytes} />}
        />
        {nodes && (
          <Row
            icon={DatabaseBackup}
            name={nodes.length > 0 ? texts.backupOn(nodes) : texts.noBackup}
            facts={[texts.backupHint]}
          />
        )}
        {suggested.map((folder) => (
          <Suggested key={folder.folder_id} folder={folder} />
        ))}
      </Rows>
    </Group>
  )
}

function Suggested({ folder }: { folder: Schemas['SuggestedFolder'] }) {
  const { name, files, bytes } = folder
  const keep = useKeepSuggested(folder)
  return (
    <Row
      icon={Images}
      name={name}
      facts={[texts.files(files), formatSize(bytes), texts.irreplaceable]}
    >
      <Button
        aria-label={texts.keepNamed(name)}
        disabled={keep.isPending}
        onClick={() => keep.mutate()}
      >
        {keepTexts.keep}
      </Button>
    </Row>
  )
}
