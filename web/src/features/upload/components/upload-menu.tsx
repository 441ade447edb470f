import { FileUp, FolderUp, Send, Upload } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import { uploadTexts as texts } from '@/lib/texts/upload'
import { chooseFiles } from './choose-files'

/** The ways to add files. `bot` is the user name of the bot, once it is known. */
export function UploadMenu({ folder, bot }: { folder: number; bot?: string }) {
  const toBot = {
    label: texts.sendToBot,
    icon: <Send size={18} />,
    onSelect: () => window.open(`https://t.me/${bot ?? ''}`, '_blank', 'noreferrer'),
  }
  return (
    <Menu
      label={texts.add}
      items={[
        { label: texts.files, icon: <FileUp size={18} />, onSelect: () => chooseFiles(folder) },
        {
          label: texts.folder,
          icon: <FolderUp size={18} />,
          onSelect: () => chooseFiles(folder, true),
        },
        ...(bot === undefined ? [] : [toBot]),
      ]}
    >
      <Upload size={20} />
    </Menu>
  )
}
