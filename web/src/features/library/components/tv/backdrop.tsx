import { type CSSProperties, useState } from 'react'
import { useDebounced } from '@/lib/use-debounced'
import { usePicture } from '@/lib/use-picture'
import type { Item } from '../../core/item'
import styles from './spotlight.module.css'

/** The focus must stay on a card for so many ms before its picture and its plot are requested. */
export const REST = 200

/** `sharp` can fill a screen. `small` gives only its colours, and without it `seed` does. */
function picturesOf(item?: Item): { seed: number; sharp?: string | null; small?: string | null } {
  if (item === undefined) return { seed: 5 }
  if (item.type === 'series') return picturesOf({ type: 'file', file: item.series.cover })
  if (item.type === 'folder')
    return item.film ? picturesOf({ type: 'work', work: item.film }) : { seed: item.folder.id }
  if (item.type === 'file') {
    const { id, work, thumbnail_url } = item.file
    return { seed: work?.id ?? id, sharp: work?.backdrop_url, small: thumbnail_url }
  }
  const { id, backdrop_url, thumbnail_url, poster_url } = item.work
  return { seed: id, sharp: backdrop_url, small: thumbnail_url ?? poster_url }
}

/** The picture of an item over the whole screen. It fades in over the one before. */
export function Backdrop({ item, dimmed }: { item?: Item; dimmed: boolean }) {
  const wanted = picturesOf(item)
  const name = [wanted.seed, wanted.sharp ?? wanted.small].join(' ')
  const [layers, setLayers] = useState([{ ...wanted, name }])
  if (useDebounced(name, REST) === name && layers.at(-1)?.name !== name)
    setLayers([...layers.slice(-1), { ...wanted, name }])
  return (
    <div className={styles.backdrop} data-dimmed={dimmed || undefined}>
      {layers.map((layer) => (
        <Layer key={layer.name} {...layer} />
      ))}
    </div>
  )
}

function Layer({ seed, sharp, small }: ReturnType<typeof picturesOf>) {
  const src = sharp ?? small ?? null
  const { url, there, failed, key, onLoad, onError } = usePicture(src)
  return (
    <div
      className={styles.layer}
      style={{ '--hue': String((seed * 47) % 360) } as CSSProperties}
      hidden={src !== null && !there && !failed}
    >
      {url !== null && !failed && (
        <img key={key} src={url} alt="" data-small={!sharp || undefined} {...{ onLoad, onError }} />
      )}
    </div>
  )
}
