import { useEffect, useEffectEvent, useState } from 'react'
import { DropHint } from '@/components/ui/drop-hint'
import { uploadTexts as texts } from '@/lib/texts/upload'
import type { Uploads } from '../api/uploads'
import { fromDrop } from '../core/chosen-files'

interface DropZoneProps {
  uploads: Uploads
  /** Files go here unless they are dropped on another folder. */
  folder: number
  /** The top of the library has no name. */
  nameOf: (folder: number) => string | undefined
}

/** Takes files and folders that are dropped anywhere on the page. */
export function DropZone({ uploads, folder, nameOf }: DropZoneProps) {
  const [over, setOver] = useState<number>()
  const onDrag = useEffectEvent((event: DragEvent) => {
    const { dataTransfer, target, type } = event
    if (!dataTransfer?.types.includes('Files')) return
    event.preventDefault()
    const place = target instanceof Element ? target.closest<HTMLElement>('[data-drop]') : null
    const into = Number(place?.dataset.drop ?? folder)
    setOver(type === 'dragover' ? into : undefined)
    if (type === 'drop') void fromDrop(dataTransfer).then((chosen) => uploads.add(chosen, into))
  })
  useEffect(() => {
    const left = new AbortController()
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      document.addEventListener(type, (event) => onDrag(event), { signal: left.signal })
    return () => left.abort()
  }, [])
  return over !== undefined && <DropHint text={texts.dropInto(nameOf(over))} />
}
