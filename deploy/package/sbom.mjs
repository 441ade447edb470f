// Prints a software bill of materials in the format CycloneDX: the Go modules that the programs
// themselves name, and the npm packages of the web app.
//
//   node sbom.mjs VERSION PROGRAM...
import { execFileSync } from 'node:child_process'
import { npmPackages } from './npm-packages.mjs'

const [version, ...programs] = process.argv.slice(2)

const components = new Map()
for (const program of programs) {
  const { GoVersion, Deps } = JSON.parse(execFileSync('go', ['version', '-m', '-json', program]))
  for (const { Path, Version } of [{ Path: 'stdlib', Version: GoVersion.replace('go', '') }, ...Deps]) {
    const purl = `pkg:golang/${Path}@${encodeURIComponent(Version)}`
    components.set(purl, { type: 'library', name: Path, version: Version, purl })
  }
}

for (const { name, version, license } of npmPackages()) {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`
  components.set(purl, { type: 'library', name, version, purl, licenses: [{ expression: license }] })
}

const sbom = {
  bomFormat: 'CycloneDX',
  specVersion: '1.5',
  version: 1,
  metadata: {
    timestamp: new Date(process.env.SOURCE_DATE_EPOCH * 1000).toISOString(),
    component: { type: 'application', name: 'teleplay', version, licenses: [{ license: { id: 'MIT' } }] },
  },
  components: [...components.values()].sort((a, b) => (a.purl < b.purl ? -1 : 1)),
}
console.log(JSON.stringify(sbom, null, 2))
