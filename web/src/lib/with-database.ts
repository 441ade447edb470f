/** A browser may have no database, or a full disk. The app works without what it stores there. */
export async function withDatabase<T>(action: () => Promise<T>): Promise<T | undefined> {
  try {
    return await action()
  } catch {
    return undefined
  }
}
