// Replaces deps/amaro, which contains the type stripper as compiled WebAssembly. This module loads the stripper from
// core/node-strip-types when it is first needed; exports.rs in that package describes the calls.
// Node's own option for an external amaro reads the file at every start, and aborts if it is missing.
'use strict';

const { Buffer } = require('buffer');
const { accessSync, readFileSync } = require('fs');

const path = '/usr/share/node/strip-types.wasm';
const missing = 'TypeScript needs the package core/node-strip-types, which is not in this image. ' +
  'Add it with: COPY --from=core/node-strip-types . /';
// With these options, the output is the same as amaro's.
const defaults = {
  deprecatedTsModuleAsError: true,
  transform: {
    importNotUsedAsValues: 'preserve',
    nativeClassProperties: true,
    noEmptyExport: true,
    verbatimModuleSyntax: true,
  },
};

let compiled;
let instance;

function isAvailable() {
  try {
    accessSync(path);
    return true;
  } catch {
    return false;
  }
}

function compile() {
  try {
    return new WebAssembly.Module(readFileSync(path));
  } catch (error) {
    if (error.code !== 'ENOENT' && error.code !== 'ERR_ACCESS_DENIED') throw error;
    const message = error.code === 'ENOENT' ? missing : `TypeScript needs --allow-fs-read=${path}`;
    throw Object.assign(new Error(message), { code: 'ERR_NO_TYPESCRIPT' });
  }
}

function call(request) {
  instance ??= new WebAssembly.Instance(compiled);
  const { length, memory, reserve, transform } = instance.exports;
  // Addresses arrive as signed numbers, and any call may replace memory.buffer.
  const view = (address, size) => Buffer.from(memory.buffer, address >>> 0, size);
  try {
    const size = Buffer.byteLength(request);
    view(reserve(size), size).write(request);
    return view(transform(), length()).toString();
  } catch (error) {
    // A panic or a stack overflow leaves the instance unusable.
    instance = undefined;
    throw error;
  }
}

function transformSync(source, options) {
  // Rust's strings cannot hold a lone surrogate.
  const wellFormed = (_, value) => (typeof value === 'string' ? value.toWellFormed() : value);
  const response = JSON.parse(call(JSON.stringify([source, { ...defaults, ...options }], wellFormed)));
  if (response.Err) throw response.Err[0];
  return response.Ok;
}

module.exports = {
  isAvailable,
  // The file is read here, because Node reports an unknown error from the function itself as a bug in Node.
  get transformSync() {
    compiled ??= compile();
    return transformSync;
  },
};
