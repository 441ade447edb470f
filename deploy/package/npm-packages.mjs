import { readFileSync } from 'node:fs'

/** Returns the npm packages that the web app depends on, without the tools that build and test it. */
export function npmPackages() {
  const { packages } = JSON.parse(readFileSync('web/package-lock.json'))
  return Object.entries(packages)
    .filter(([path, { dev }]) => path !== '' && !dev)
    .map(([path, { version, license }]) => ({ name: path.split('node_modules/').pop(), version, license, folder: `web/${path}` }))
}
