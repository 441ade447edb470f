import { useNavigate, useSearch } from '@tanstack/react-router'
import { prefer, preferences } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { parseView, type View } from '../../core/view'

/** How the list on the screen is shown, and a function that changes it. */
export function useView() {
  const view = parseView(useSearch({ strict: false }))
  const preferred = useStore(preferences)
  const navigate = useNavigate()
  return {
    view,
    /** The address decides. Without it, the look is the one that was chosen last. */
    look: { view: view.view ?? preferred.view, density: view.density ?? preferred.density },
    changeView: (change: View) => {
      if (change.view) prefer({ view: change.view })
      if (change.density) prefer({ density: change.density })
      void navigate({ to: '.', search: (before) => ({ ...before, ...change }), replace: true })
    },
  }
}
