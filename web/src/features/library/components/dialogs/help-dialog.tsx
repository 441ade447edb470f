import { Button } from '@/components/ui/button'
import { optionsOf } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { KeyList } from '@/components/ui/key-list'
import { commandTexts as texts } from '@/lib/texts/commands'
import { commonTexts } from '@/lib/texts/common'
import { useWatchOnly } from '@/lib/viewer'
import { commandsFor } from '../../core/commands'
import styles from './dialogs.module.css'

/** Lists all commands that have keys. */
export function HelpDialog({ onClose }: { onClose: () => void }) {
  const commands = commandsFor(useWatchOnly())
  return (
    <Dialog
      wide
      title={texts.help}
      onClose={onClose}
      actions={<Button onClick={onClose}>{commonTexts.close}</Button>}
    >
      <p className={styles.text}>{texts.listKeys}</p>
      <div className={styles.help}>
        {optionsOf(texts.groups).map(({ value: group, text }) => (
          // A remote scrolls by moving the focus from group to group.
          <section key={group} aria-label={text} tabIndex={0}>
            <h3>{text}</h3>
            <KeyList rows={commands.filter((command) => command.group === group && command.keys)} />
          </section>
        ))}
      </div>
    </Dialog>
  )
}
