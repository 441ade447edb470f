import { Link, useParams } from '@tanstack/react-router'
import { Folder, FolderOpen, Users } from 'lucide-react'
import { paths, ROOT } from '@/config/paths'
import { listTexts } from '@/lib/texts/library'
import { useFolders } from '../../api/folders'
import { childrenOf, pathTo } from '../../core/tree'
import styles from './folder-tree.module.css'

/** So many folders of each level are shown, and the open one. */
const MOST = 40

/** The folders of the root, opened down to the folder on the screen. Each one takes what is dropped. */
export function FolderTree() {
  const { folders } = useFolders()
  const { folderId = ROOT } = useParams({ strict: false })
  const open = new Set(pathTo(folders, folderId)?.map((folder) => folder.id))

  function branch(parent: number) {
    const all = childrenOf(folders, parent)
    const shown = all.filter((folder, i) => i < MOST || open.has(folder.id))
    if (shown.length === 0) return null
    return (
      <ul className={styles.branch}>
        {shown.map((folder) => {
          const Icon = folder.shared ? Users : open.has(folder.id) ? FolderOpen : Folder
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
              {open.has(folder.id) && branch(folder.id)}
            </li>
          )
        })}
        {shown.length < all.length && (
          <li className={styles.folder}>{listTexts.moreFolders(all.length - shown.length)}</li>
        )}
      </ul>
    )
  }

  return (
    folders.length > 0 && (
      <nav aria-label={listTexts.folders} className={styles.tree}>
        {branch(ROOT)}
      </nav>
    )
  )
}
