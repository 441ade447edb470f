import type { ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { freePort } from './demo'
import { answers, launch, LoneNode } from './lone-node'

/** A leader and a follower without a bot, which can both be restarted while their fake Telegram keeps running. */
export class Site {
  private process?: ChildProcess

  private constructor(
    private readonly dir: string,
    readonly leader: LoneNode,
    private readonly follower: Record<string, string>,
    private readonly followerUrl: string,
  ) {}

  /** Both nodes get these settings. */
  static async start(settings: Record<string, string>): Promise<Site> {
    const dir = mkdtempSync(join(tmpdir(), 'teleplay-site-'))
    const [seed, port] = await Promise.all([freePort(), freePort()])
    const common = {
      ...settings,
      CLUSTER_SECRET: randomBytes(32).toString('hex'),
      CLUSTER_ADVERTISE: '127.0.0.1',
    }
    const own = { NODE_NAME: 'nas', CLUSTER_BIND: `127.0.0.1:${seed}` }
    const leader = new LoneNode(dir, { ...common, ...own })
    await leader.start()
    const follower = {
      ...common,
      TELEGRAM_DC_ADDR: leader.fake.dc_addrs[0],
      TELEGRAM_PUBLIC_KEY_FILE: 'key.pem',
      NODE_NAME: 'laptop',
      SERVER_HOST: '127.0.0.1',
      SERVER_PORT: String(port),
      PRIVATE_BIND: `127.0.0.1:${port + 1}`,
      CLUSTER_BIND: `127.0.0.1:${port + 2}`,
      CLUSTER_SEEDS: own.CLUSTER_BIND,
      DATA_DIR: 'follower',
      LOG_LEVEL: 'error',
    }
    const site = new Site(dir, leader, follower, `http://127.0.0.1:${port}`)
    await site.startFollower()
    return site
  }

  get urls(): string[] {
    return [this.leader.url, this.followerUrl]
  }

  /** Cuts off or connects all data centres of the fake. */
  async setTelegram(up: boolean): Promise<void> {
    const { control_url } = this.leader.fake
    const { dcs } = (await (await fetch(`${control_url}/info`)).json()) as { dcs: { id: number }[] }
    for (const { id } of dcs) {
      const answer = await fetch(`${control_url}/dcs/${id}`, {
        method: 'PUT',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify(up ? { up } : { up, how: 'blackhole' }),
      })
      expect(answer.status).toBe(200)
    }
  }

  /** Kills both nodes as a power cut would, and starts them again. */
  async restart(): Promise<void> {
    await Promise.all([this.leader.kill(), this.leader.kill(this.process)])
    await this.leader.serve('/health')
    await this.startFollower()
  }

  async stop(): Promise<void> {
    if (this.process) await this.leader.kill(this.process)
    await this.leader.stop()
    await this.leader.owner.api.dispose()
    rmSync(this.dir, { recursive: true })
  }

  private async startFollower(): Promise<void> {
    const child = launch(this.dir, this.follower, ['serve'])
    child.stdout.resume()
    this.process = child
    await answers(`${this.followerUrl}/health`)
    // Only the leader has the folders, so this answer shows that the nodes have met.
    const status = async () =>
      (await this.leader.owner.api.get(`${this.followerUrl}/api/folders`)).status()
    await expect.poll(status).toBe(200)
  }
}
