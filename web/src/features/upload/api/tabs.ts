/**
 * Says that a tab has an upload in its list. If two tabs have the same one, it stays with the higher
 * rank, and the other tab leaves it alone.
 */
export interface Claim {
  id: number
  rank: number
}

/** The ranks of uploads that are not being sent. */
export const LISTED = 0
export const STOPPED = 1
/** Returns the rank of an upload that is sent from now on. The tab that began first has the higher one. */
export const sendingRank = () => 2 ** 42 - Date.now() + Math.random()

/** In ms. A tab that sends claims its uploads more often than this, unless its line stands still. */
const SENDS_FOR = 10_000

interface Message {
  user: number
  claim?: Claim
}

/** Connects the tabs of one browser. */
export class Tabs {
  private readonly channel = new BroadcastChannel('teleplay-uploads')
  private heardSender = -Infinity

  constructor(
    private readonly user: number,
    onClaim: (claim: Claim) => void,
    onOtherUser: () => void,
  ) {
    this.channel.onmessage = ({ data: { user, claim } }: MessageEvent<Message>) => {
      if (user !== this.user) onOtherUser()
      else if (claim) {
        if (claim.rank > STOPPED) this.heardSender = performance.now()
        onClaim(claim)
      }
    }
    this.tell()
  }

  readonly othersSend = (): boolean => performance.now() - this.heardSender < SENDS_FOR

  /** Tells the other tabs who is logged in, and of a claim. */
  tell(claim?: Claim): void {
    if (this.channel.onmessage) this.channel.postMessage({ user: this.user, claim })
  }

  close(): void {
    this.channel.onmessage = null
    this.channel.close()
  }
}
