#!/usr/bin/env node
// install [OPTION…]: runs `pnpm install --frozen-lockfile` without a network.
//
// pnpm takes a registry's package only from HTTP or from its store. So it first fetches the archives from a server on
// the loopback interface, and then installs from the project's own, unchanged lock file.
const { execFile, execFileSync, spawnSync } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const os = require("node:os");
const path = require("node:path");
const { promisify } = require("node:util");

const { lockfileVersion, archives } = require("./archives.json");
const options = process.argv.slice(2);

/** A lock file that needs every archive and nothing else. */
function lockFile(origin) {
  const [dependencies, packages, snapshots] = [{}, {}, {}];
  archives.forEach(({ key, name, version, integrity, file }, number) => {
    dependencies[`p${number}`] = { specifier: "*", version: key };
    packages[key] = { name, version, resolution: { integrity, tarball: `${origin}/${file}` } };
    snapshots[key] = {};
  });
  const lock = { lockfileVersion, importers: { ".": { dependencies } }, packages, snapshots };
  return JSON.stringify(lock, (_, value) => value ?? undefined);
}

async function fillStore() {
  const isStoreOption = (option, at) => option.startsWith("--store-dir") || options[at - 1] === "--store-dir";
  const output = execFileSync("pnpm", ["store", "path", ...options.filter(isStoreOption)], { encoding: "utf8" });
  const store = path.dirname(output.trim().split("\n").pop());
  const server = http.createServer((request, response) => {
    const file = fs.createReadStream(path.join(__dirname, "archives", path.basename(request.url)));
    file.on("error", () => response.writeHead(404).end()).pipe(response);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${server.address().port}`;
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), "pnpm-"));
  fs.writeFileSync(path.join(cwd, "pnpm-lock.yaml"), lockFile(origin));
  const settings = [`registry=${origin}`, "offline=false", "ignore-scripts=true", "enable-modules-dir=false"];
  const command = ["fetch", `--store-dir=${store}`, ...settings.map((setting) => `--config.${setting}`)];
  const env = { ...process.env, no_proxy: "127.0.0.1", NO_PROXY: "127.0.0.1" };
  await promisify(execFile)("pnpm", command, { cwd, env, maxBuffer: Infinity });
  fs.rmSync(cwd, { recursive: true });
  server.close();
}

/** pnpm records when it ran, which would make every image different. */
function clearTimes() {
  const names = fs.existsSync("node_modules") ? fs.readdirSync("node_modules") : [];
  for (const name of names.filter((name) => /^\.(modules\.yaml|pnpm-workspace-state.*)$/.test(name))) {
    const file = path.join("node_modules", name);
    const text = fs
      .readFileSync(file, "utf8")
      .replace(/(?<=prunedAt"?: "?)\w.* GMT/, new Date(0).toUTCString())
      .replace(/(?<="lastValidatedTimestamp": ?)[\d.]+/, "0");
    fs.writeFileSync(file, text);
  }
}

async function main() {
  process.env.PATH = `${__dirname}/bin:${process.env.PATH}`;
  // Both of these would ask the registry. pnpm still checks every archive against the lock file.
  process.env.pnpm_config_trust_lockfile = "true";
  process.env.npm_config_update_notifier = process.env.pnpm_config_update_notifier = "false";
  await fillStore();
  const { status } = spawnSync("pnpm", ["install", "--frozen-lockfile", "--offline", ...options], { stdio: "inherit" });
  clearTimes();
  process.exit(status ?? 1);
}

main().catch((error) => {
  const isMissing = error.code === "ENOENT" && error.path === "pnpm";
  const remedy = "The image has no pnpm. To have cairn provide it, run in the project: corepack use pnpm@VERSION";
  console.error(isMissing ? remedy : `${error.stdout ?? ""}${error.message}`);
  process.exit(1);
});
