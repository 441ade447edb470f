import { prefer } from '@/lib/preferences'
import { profileTexts as texts } from '@/lib/texts/profiles'
import { PinDialog } from './pin-dialog'

/** Asks a parent who has no PIN for one. This browser asks once for the first `child`. */
export function PinOffer({ child }: { child: number }) {
  return (
    <PinDialog
      title={texts.setPin}
      text={texts.whyPin}
      cancel={texts.notNow}
      onClose={() => prefer({ askedForPin: child })}
    />
  )
}
