/** Returns the value if it is one of the allowed ones. It may come from an address or from storage. */
export function oneOf<T>(allowed: readonly T[], value: unknown): T | undefined {
  return allowed.find((one) => one === value)
}
