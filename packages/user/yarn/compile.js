// Removes the Flow types from source/src, in place.
// Imports become lazy, as in upstream's build, because they form cycles.
const fs = require('node:fs');
const babel = require('babel-core');

const plugins = [
  'syntax-class-properties',
  'syntax-object-rest-spread',
  'transform-flow-strip-types',
  'transform-inline-imports-commonjs',
];
for (const file of fs.globSync('source/src/**/*.js').filter(file => !file.endsWith('.tpl.js'))) {
  fs.writeFileSync(file, babel.transformFileSync(file, { babelrc: false, plugins }).code);
}
