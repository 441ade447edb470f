import type { ReactNode } from 'react'

/** Marks a part for administrators, whose texts are not translated. It has no box of its own. */
export function InEnglish({ children }: { children: ReactNode }) {
  return (
    <div lang="en" dir="ltr" style={{ display: 'contents' }}>
      {children}
    </div>
  )
}
