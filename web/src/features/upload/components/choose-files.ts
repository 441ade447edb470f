import type { Uploads } from '../api/uploads'
import { fromInput } from '../core/chosen-files'

/** Opens the browser's dialog for files or for one folder, and uploads what is chosen into a folder. */
export function chooseFiles(uploads: Uploads, folder: number, wholeFolder = false): void {
  // Safari forgets an input that is not in the page.
  document.querySelector('input[data-upload]')?.remove()
  const input = document.createElement('input')
  Object.assign(input, { type: 'file', multiple: true, hidden: true, webkitdirectory: wholeFolder })
  input.dataset.upload = ''
  input.addEventListener('change', () => uploads.add(fromInput(input.files ?? []), folder))
  document.body.append(input)
  input.click()
}
