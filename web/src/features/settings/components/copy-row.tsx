import type { LucideIcon } from 'lucide-react'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Row } from '@/components/ui/rows'
import { copyText } from '@/lib/copy-text'
import { deviceTexts as texts } from '@/lib/texts/devices'

interface CopyRowProps {
  icon: LucideIcon
  text: string
  fact: string
  /** The full name of the button. */
  label: string
  /** Given: the button first creates the text. One button does both, so it keeps the focus. */
  onCreate?: () => void
}

/** A text with a button that copies it. The result stands in the row, because a dialog covers toasts. */
export function CopyRow({ icon, text, fact, label, onCreate }: CopyRowProps) {
  const [result, setResult] = useState<string>()
  const copy = () =>
    void copyText(text).then((ok) => setResult(ok ? texts.copied : texts.notCopied))
  return (
    <Row icon={icon} name={text} facts={[fact]} below={<p role="status">{result}</p>}>
      <Button look={onCreate && 'primary'} aria-label={label} onClick={onCreate ?? copy}>
        {onCreate ? texts.create : texts.copy}
      </Button>
    </Row>
  )
}
