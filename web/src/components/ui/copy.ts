import { copyText } from '@/lib/copy-text'
import { commonTexts } from '@/lib/texts/common'
import { toast } from './toast'

/** Copies a text and says so. If the browser refuses, the message has the text. */
export async function copyAndSay(text: string, done: string): Promise<void> {
  toast({ text: (await copyText(text)) ? done : commonTexts.notCopied(text) })
}
