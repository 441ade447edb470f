import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'

/** nginx in front of a node, with the file from deploy/. Only the addresses differ. */
export class Nginx {
  private constructor(
    private readonly dir: string,
    private readonly process: ChildProcess,
  ) {}

  static async start(port: number, node: string): Promise<Nginx> {
    const dir = mkdtempSync(join(tmpdir(), 'teleplay-nginx-'))
    const file = join(dir, 'conf')
    const bodies = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    const server = readFileSync(join(import.meta.dirname, '../../deploy/nginx.conf'), 'utf8')
      .replace('listen 80;', `listen 127.0.0.1:${port};`)
      .replace('listen [::]:80;', '')
      .replaceAll('http://127.0.0.1:8000', node)
    expect(server.match(/listen .*|proxy_pass .*/g)).toEqual([
      `listen 127.0.0.1:${port};`,
      `proxy_pass ${node};`,
      `proxy_pass ${node};`,
    ])
    writeFileSync(
      file,
      `daemon off; master_process off; pid ${dir}/pid; events {}
       http {
         access_log off; ${bodies.map((name) => `${name}_temp_path ${dir};`).join(' ')}
         ${server}
       }`,
    )
    const PATH = `${process.env.PATH}:/usr/sbin`
    const child = spawn('nginx', ['-e', join(dir, 'log'), '-c', file], {
      env: { ...process.env, PATH },
      stdio: 'inherit',
    })
    const nginx = new Nginx(dir, child)
    await expect
      .poll(() => fetch(`http://127.0.0.1:${port}`).then((r) => r.status, String))
      .toBe(200)
    return nginx
  }

  async stop(): Promise<void> {
    const ended = once(this.process, 'exit')
    this.process.kill()
    await ended
    rmSync(this.dir, { recursive: true })
  }
}
