import type { ComponentProps } from 'react'
import { ButtonLink } from '@/components/ui/button'
import { toastError } from '@/components/ui/toast'
import { download } from '@/lib/download'
import type { MediaFile } from '@/lib/media-file'

/** Downloads a file, or says why it cannot. */
export function DownloadLink({
  file,
  ...rest
}: { file: MediaFile } & ComponentProps<typeof ButtonLink>) {
  return (
    <ButtonLink
      {...rest}
      href={file.download_url}
      download
      onClick={(event) => {
        event.preventDefault()
        download(file).catch(toastError)
      }}
    />
  )
}
