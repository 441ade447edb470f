/** Each part of these bytes differs from the others. */
export const bytes = (size: number, seed = 'a') =>
  Buffer.alloc(size, seed.padEnd(251, '0123456789'))

/** Returns a chosen file with this content and date. */
export function dated(source: string, content: Buffer<ArrayBuffer>, lastModified: number) {
  const path = source.split('/')
  return { path, file: new File([content], path.at(-1) ?? '', { lastModified }) }
}

/** Returns a chosen file that has just been written. */
export const chosen = (source: string, size = 10, seed = source) =>
  dated(source, bytes(size, seed), Date.now())
