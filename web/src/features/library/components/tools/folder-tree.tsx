import { Link, useParams } from '@tanstack/react-router'
import { Folder as FolderIcon, FolderOpen, Users } from 'lucide-react'
import { paths, ROOT } from '@/config/paths'
import { distinct } from '@/lib/folders'
import type { Folder } from '@/lib/media-file'
import { listTexts } from '@/lib/texts/library'
import { usePendingChanges } from '../../api/changes'
import { useFirstSubfolders, usePath } from '../../api/folders'
import { foldersAfter } from '../../core/change'
import { childrenOf } from '../../core/tree'
import styles from './folder-tree.module.css'

/** So many folders of each level are shown, and the open one. */
const MOST = 40

/** The folders of the root, opened down to the folder on the screen. Each one takes what is dropped. */
export function FolderTree() {
  const { folderId = ROOT } = useParams({ strict: false })
  const { path = [] } = usePath(folderId)
  return (
    Boolean(useFirstSubfolders(ROOT).first.data?.items.length) && (
      <nav aria-label={listTexts.folders} className={styles.tree}>
        <Branch parent={ROOT} path={path} />
      </nav>
    )
  )
}

/** `path` has the open folders below `parent`. */
function Branch({ parent, path }: { parent: number; path: Folder[] }) {
  const { first, total } = useFirstSubfolders(parent)
  const listed = distinct([...(first.data?.items.slice(0, MOST) ?? []), ...path.slice(0, 1)])
  const shown = childrenOf(foldersAfter(listed, usePendingChanges()), parent)
  const more = (total.data ?? 0) - listed.length
  if (shown.length === 0) return null
  return (
    <ul className={styles.branch}>
      {shown.map((folder) => {
        const open = folder.id === path[0]?.id
        const Icon = folder.shared ? Users : open ? FolderOpen : FolderIcon
        return (
          <li key={folder.id}>
            <Link
              to={paths.folder}
              params={{ folderId: folder.id }}
              className={styles.folder}
              draggable={false}
              data-drop={folder.id}
            >
              <Icon size={16} aria-hidden="true" />
              <bdi>{folder.name}</bdi>
            </Link>
            {open && <Branch parent={folder.id} path={path.slice(1)} />}
          </li>
        )
      })}
      {more > 0 && <li className={styles.folder}>{listTexts.moreFolders(more)}</li>}
    </ul>
  )
}
