/** scripts/language-plugins.ts makes this module from the PO files. */
declare module 'virtual:languages' {
  export const translated: (import('./current').Language & { url: string })[]
}
