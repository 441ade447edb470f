import { lazy, Suspense, useState } from 'react'
import { Button } from '@/components/ui/button'
import { optionsOf } from '@/components/ui/choice'
import { Buttons } from '@/components/ui/page'
import { unreachable } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { connectTexts as texts } from '@/lib/texts/settings'
import type { Device } from '../core/ways'
import styles from './settings-page.module.css'

const DeviceDialog = lazy(() =>
  import('./device-dialog').then(
    ({ DeviceDialog }) => ({ default: DeviceDialog }),
    () => Promise.reject(unreachable()),
  ),
)

const StremioDialog = lazy(() =>
  import('./stremio-dialog').then(
    ({ StremioDialog }) => ({ default: StremioDialog }),
    () => Promise.reject(unreachable()),
  ),
)

/** Offers the kinds of devices, and opens the steps for the chosen one. */
export function ConnectDevice({ me }: { me: Schemas['User'] }) {
  const [device, setDevice] = useState<Device | 'stremio'>()
  const onClose = () => setDevice(undefined)
  return (
    <>
      <section className={styles.setting}>
        <div className={styles.explanation}>
          <p>{texts.hint}</p>
          <Buttons role="group" aria-label={texts.title}>
            {optionsOf(texts.devices).map(({ value, text }) => (
              <Button key={value} onClick={() => setDevice(value)}>
                {text}
              </Button>
            ))}
          </Buttons>
        </div>
      </section>
      <Suspense>
        {device === 'stremio' ? (
          <StremioDialog {...{ me, onClose }} />
        ) : (
          device && <DeviceDialog key={device} {...{ device, me, onClose }} />
        )}
      </Suspense>
    </>
  )
}
