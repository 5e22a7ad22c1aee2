// With SOURCE_DATE_EPOCH, keeps ~/.npm the same in every build, because it becomes part of the image.
// npm calls this through our patch.
const fs = require('node:fs')
const { homedir } = require('node:os')
const { dirname, join } = require('node:path')

// An entry this old is stale, so npm prefers the registry's answer. npm would take 0 for a missing time.
const TIME = 1
// These are the headers that npm needs to find an entry and to answer from it.
const REQUEST_HEADERS = ['accept', 'accept-encoding', 'accept-language', 'host']
const RESPONSE_HEADERS = ['content-type', 'link', 'location']
const LOG_SETTINGS = ['logs-dir', 'logs-max', 'timing']
const NOTE_NAME = '1970-01-01T00_00_00_000Z-debug-0.log'
const NOTE = 'npm succeeded, and deleted its log to keep the image reproducible. To keep logs, pass --logs-max=10.\n'

const readIfPresent = file => fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : ''
const pick = (headers, names) => Object.fromEntries(names.map(name => [name, headers[name]]))
let mountPoints

// Whether this is a reproducible build, and the directory is one of npm's defaults outside any cache mount or volume.
function appliesTo (directory) {
  if (!process.env.SOURCE_DATE_EPOCH || dirname(directory) !== join(homedir(), '.npm')) return false
  mountPoints ??= readIfPresent('/proc/mounts').split('\n').map(line => line.split(' ')[1]).filter(Boolean)
  return !mountPoints.some(point => point !== '/' && `${directory}/`.startsWith(`${point}/`))
}

// Removes from an index entry whatever can differ between two downloads of the same bytes.
function normalize (entry) {
  entry.time = TIME
  if (!entry.metadata?.resHeaders) return
  const reqHeaders = pick(entry.metadata.reqHeaders, REQUEST_HEADERS)
  const resHeaders = pick(entry.metadata.resHeaders, RESPONSE_HEADERS)
  resHeaders['cache-control'] = entry.metadata.resHeaders['cache-control']?.match(/must-revalidate/)?.[0]
  entry.metadata = { ...entry.metadata, time: TIME, reqHeaders, resHeaders }
}

// Whether npm might have used this entry without asking the registry, had we kept its time. If so, npm asks only once,
// and uses the entry if that fails.
function mayBeFresh ({ metadata }, options) {
  return options.cache === 'default' && metadata.time === TIME && appliesTo(options.cachePath)
    && metadata.resHeaders['cache-control'] !== 'must-revalidate'
}

// A package that is installed in two places is downloaded once or twice, depending on timing.
function appendOnce (file, line) {
  if (!readIfPresent(file).endsWith(line)) fs.appendFileSync(file, line)
}

// Replaces the logs of a successful run with a note, so that `cat ~/.npm/_logs/*.log` still finds a file.
function replaceLogs (files, config) {
  if (process.exitCode || !LOG_SETTINGS.every(name => config.isDefault(name))) return
  try {
    for (const file of files.filter(file => appliesTo(dirname(file)))) {
      fs.unlinkSync(file)
      fs.writeFileSync(join(dirname(file), NOTE_NAME), NOTE)
    }
  } catch {
    // A script may have deleted the directory, and that must not fail the run.
  }
}

module.exports = { TIME, appendOnce, appliesTo, mayBeFresh, normalize, replaceLogs }
