import { Choice, optionsOf } from '@/components/ui/choice'
import type { Folder } from '@/lib/media-file'
import { lookupTexts as texts } from '@/lib/texts/lookups'
import { FolderRows } from './folder-rows'

interface FolderChoicesProps {
  offers?: (folder: Folder) => boolean
  chosen: number[]
  onChange: (chosen: number[]) => void
}

/** Lets a person choose several folders. */
export function FolderChoices({ offers, chosen, onChange }: FolderChoicesProps) {
  return (
    <FolderRows offers={offers} chosen={chosen}>
      {(id, path) => (
        <YesOrNo
          label={path}
          value={chosen.includes(id)}
          onChange={(yes) =>
            onChange([...chosen.filter((one) => one !== id), ...(yes ? [id] : [])])
          }
        />
      )}
    </FolderRows>
  )
}

export function YesOrNo(props: {
  label: string
  value: boolean
  onChange: (yes: boolean) => void
}) {
  return (
    <Choice
      label={props.label}
      options={optionsOf(texts.answers)}
      value={props.value ? 'yes' : 'no'}
      onChange={(answer) => props.onChange(answer === 'yes')}
    />
  )
}
