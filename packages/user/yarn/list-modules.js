// Writes .components for the SBOM, and MODULES with the licence texts, for the modules that esbuild put in the bundle.
const fs = require('node:fs');

const inputs = Object.keys(require('./bundle.json').inputs);
const directories = new Set(inputs.flatMap(file => file.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
for (const directory of [...directories].sort()) {
  const { name, version, license = '' } = require(`./${directory}/package.json`);
  const files = fs.readdirSync(directory).filter(file => /^(licen[cs]e|notice)/i.test(file)).sort();
  const texts = files.map(file => fs.readFileSync(`${directory}/${file}`, 'utf8'));
  fs.appendFileSync('.components', `npm/${name} ${version}\n`);
  fs.appendFileSync('MODULES', `== ${name} ${version} ${license}\n\n${texts.join('\n')}\n`);
}
