// Unpacks the archives in /npm to their places in package-lock.json. npm would ask the registry for their addresses.
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');

for (const [directory, { version }] of Object.entries(require('./package-lock.json').packages)) {
  if (directory === '') continue;
  const name = directory.split('node_modules/').at(-1);
  fs.mkdirSync(directory, { recursive: true });
  execFileSync('tar', ['xf', `/npm/${name}-${version}.tgz`, '-C', directory, '--strip-components=1']);
}
