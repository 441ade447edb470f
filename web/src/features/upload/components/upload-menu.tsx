import { FileUp, FolderUp, Send, Upload } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import { uploadTexts as texts } from '@/lib/texts/upload'
import type { Uploads } from '../api/uploads'
import { chooseFiles } from './choose-files'

interface UploadMenuProps {
  uploads: Uploads
  folder: number
  /** The user name of the bot, once it is known. */
  bot?: string
}

/** The ways to add files. */
export function UploadMenu({ uploads, folder, bot }: UploadMenuProps) {
  const toBot = {
    label: texts.sendToBot,
    icon: <Send size={18} />,
    onSelect: () => window.open(`https://t.me/${bot ?? ''}`, '_blank', 'noreferrer'),
  }
  return (
    <Menu
      label={texts.add}
      items={[
        {
          label: texts.files,
          icon: <FileUp size={18} />,
          onSelect: () => chooseFiles(uploads, folder),
        },
        {
          label: texts.folder,
          icon: <FolderUp size={18} />,
          onSelect: () => chooseFiles(uploads, folder, true),
        },
        ...(bot === undefined ? [] : [toBot]),
      ]}
    >
      <Upload size={20} />
    </Menu>
  )
}
