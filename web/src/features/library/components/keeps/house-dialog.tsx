import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import type { Keepable } from '@/lib/keeps'
import { commonTexts } from '@/lib/texts/common'
import { keepTexts as texts } from '@/lib/texts/keeps'
import { useTools } from '../tools/tools'

interface HouseDialogProps {
  site: string
  wanted: Keepable
  what: string
  onClose: () => void
}

/** Asks whether this house keeps something, or all do. */
export function HouseDialog({ site, wanted, what, onClose }: HouseDialogProps) {
  const tools = useTools()
  const keepAt = (chosen?: string) => {
    onClose()
    tools.keepAt(chosen, wanted, what)
  }
  return (
    <Dialog
      title={texts.where(what)}
      onClose={onClose}
      actions={
        <>
          <Button look="primary" onClick={() => keepAt(site)}>
            {texts.inThisHouse}
          </Button>
          <Button onClick={() => keepAt()}>{texts.inAllHouses}</Button>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
        </>
      }
    />
  )
}
