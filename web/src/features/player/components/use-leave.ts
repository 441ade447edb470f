import { useRouter } from '@tanstack/react-router'
import { folderPath, ROOT } from '@/config/paths'

/** Returns a function that goes back to where a file was opened, or else to its folder. */
export function useLeave(folder: number | null): () => void {
  const { history } = useRouter()
  return () => {
    if (history.canGoBack()) history.back()
    else history.push(folderPath(folder ?? ROOT))
  }
}
