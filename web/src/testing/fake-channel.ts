/** A BroadcastChannel between the objects of one test file. */
export class FakeChannel {
  private static readonly open = new Set<FakeChannel>()
  onmessage: ((event: { data: unknown }) => void) | null = null

  constructor(readonly name: string) {
    FakeChannel.open.add(this)
  }

  postMessage(data: unknown): void {
    for (const other of FakeChannel.open)
      if (other !== this && other.name === this.name)
        queueMicrotask(() => other.onmessage?.({ data }))
  }

  close(): void {
    FakeChannel.open.delete(this)
  }
}
