// @ts-check
// node build.js ENGINE OUT [COMMIT]: bundles the app with the engine in ENGINE into the flat folder OUT.
// A name with a `-` contains a hash, and servers let browsers cache it for good.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";
import { build } from "esbuild";

const CATALOGUE = "../../api/locales";
const DESKTOP = "../../desktop";
const ICONS = { "icon.png": "128.png", "icon256.png": "256.png", "icon512.png": "512.png" };

const [engine, out, commit = "development build"] = process.argv.slice(2);
if (!engine || !out) throw new Error("usage: node build.js ENGINE OUT [COMMIT]");

/** @type {Map<string, Buffer>} */
const files = new Map();
/** @type {Record<string, string>} */
const define = { "import.meta.url": '""', COMMIT: JSON.stringify(commit) };

/** @type {(content: Buffer | string) => string} */
const hash = (content) => createHash("sha256").update(content).digest("hex").slice(0, 12);

/** @type {(stem: string, ending: string, content: Buffer | string) => string} */
function addHashed(stem, ending, content) {
  const name = `${stem}-${hash(content)}.${ending}`;
  files.set(name, Buffer.from(content));
  return name;
}

/** Bundles an entry point, and returns its file's name. @type {(entry: string, options: import("esbuild").BuildOptions) => Promise<string>} */
async function bundle(entry, options) {
  const { outputFiles = [], metafile } = await build({
    entryPoints: [entry],
    outdir: "out",
    entryNames: "[name]-[hash]",
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    target: ["chrome111", "firefox114", "safari16"],
    legalComments: "none",
    alias: { engine: resolve(engine, "engine.js"), sound: resolve(engine, "sound.js") },
    define,
    ...options,
  });
  for (const { path, contents } of outputFiles) files.set(basename(path), Buffer.from(contents));
  return basename(Object.entries(metafile?.outputs ?? {}).find(([, output]) => output.entryPoint === entry)?.[0] ?? "");
}

/** Returns the source of each message in these Fluent files, by id, without the CLI's attributes. @type {(paths: string[]) => Map<string, string>} */
function readMessages(paths) {
  const text = paths.map((path) => readFileSync(path, "utf8")).join("\n");
  return new Map([...text.matchAll(/^([a-z][\w-]*) *=.*(?:\n(?:[ }].*|(?=\n ))$)*/gm)].map(([source, id]) => [id, source.split("\n    .")[0]]));
}

/** Adds a file per language, with the texts of views and the messages whose ids the source has as strings. @type {() => Record<string, string>} */
function addLocales() {
  const sources = readdirSync("src", { recursive: true, encoding: "utf8" }).filter((path) => /\.tsx?$/.test(path));
  const code = sources.map((path) => readFileSync(join("src", path), "utf8")).join("\n");
  const literals = [...new Set([...code.matchAll(/"([a-z][a-z-]*)"/g)].map(([, id]) => id))];
  const languages = readdirSync(CATALOGUE).map((language) => {
    const folders = [`${CATALOGUE}/${language}`, `locales/${language}`];
    const messages = readMessages(folders.flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`)));
    return { language, messages };
  });
  const english = languages.find(({ language }) => language === "en")?.messages ?? new Map();
  const prefixes = new Set([...english.keys()].filter((id) => id.includes("-")).map((id) => id.split("-")[0]));
  const chosenByEngine = [...english.keys()].filter((id) => id.startsWith("view-"));
  const translated = new Set([...code.matchAll(/\bt\("([a-z-]+)"/g)].map(([, id]) => id));
  const ids = [...new Set([...literals, ...chosenByEngine])].filter((id) => translated.has(id) || english.has(id) || (id.includes("-") && prefixes.has(id.split("-")[0])));
  return Object.fromEntries(
    languages.map(({ language, messages }) => {
      const missing = ids.filter((id) => !messages.has(id));
      if (missing.length > 0) throw new Error(`the language ${language} lacks the messages ${missing.join(", ")}`);
      const text = ids.map((id) => messages.get(id)).join("\n");
      const referenced = [...text.matchAll(/\{ *([a-z][\w-]*) *\}/g)].map(([, id]) => messages.get(id));
      return [language, addHashed(language, "ftl", [text, ...referenced, ""].join("\n"))];
    }),
  );
}

/** Returns the licences of the bundled packages. @type {() => string} */
function licences() {
  const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8"));
  const bundled = Object.entries(packages).filter(([path, { dev }]) => path && !dev);
  const notices = bundled.map(([path, { version }]) => {
    const texts = readdirSync(path).filter((name) => /^licen[sc]e/i.test(name)).map((name) => readFileSync(join(path, name), "utf8"));
    return [`${path.replace("node_modules/", "")} ${version}`, ...(texts.length > 0 ? texts : [packages[path].license])].join("\n\n");
  });
  const own = `torTalk is under the MIT or the Apache-2.0 licence.\n\n${readFileSync("../../../LICENSE-MIT", "utf8")}`;
  return [own, ...notices, readFileSync(join(engine, "licences.txt"), "utf8")].join("\n\n----\n\n");
}

define.WASM_FILE = JSON.stringify(addHashed("engine", "wasm", readFileSync(join(engine, "engine_bg.wasm"))));
// Only a call fetches these two.
const forCalls = [addHashed("sound", "wasm", readFileSync(join(engine, "sound_bg.wasm"))), await bundle("src/call/worklet.ts", { format: "esm" })];
[define.SOUND_FILE, define.WORKLET_FILE] = forCalls.map((name) => JSON.stringify(name));
define.LOCALE_FILES = JSON.stringify(addLocales());
define.WORKER_FILE = JSON.stringify(await bundle("src/worker/main.ts", { format: "iife", entryNames: "worker-[hash]" }));
const main = await bundle("src/main.tsx", { format: "esm", splitting: true });
const style = await bundle("src/style.css", {});
files.set("index.html", Buffer.from(readFileSync("static/index.html", "utf8").replace("{main}", main).replace("{style}", style)));
files.set("app.webmanifest", readFileSync("static/app.webmanifest"));
for (const [name, source] of Object.entries(ICONS)) files.set(name, readFileSync(`${DESKTOP}/assets/icons/${source}`));
define.CACHED_FILES = JSON.stringify([...files.keys()].filter((name) => name !== "index.html" && !forCalls.includes(name)));
define.BUILD_ID = JSON.stringify(hash(Buffer.concat([...files.values()])));
await bundle("src/service-worker.ts", { format: "iife", entryNames: "[name]" });
for (const name of ["help.html", "help.css"]) files.set(name, readFileSync(join(engine, name)));
files.set("licences.txt", Buffer.from(licences()));

rmSync(out, { recursive: true, force: true });
mkdirSync(out, { recursive: true });
for (const [name, content] of files) {
  writeFileSync(join(out, name), content);
  if (name.endsWith(".png")) continue;
  // Browsers accept Brotli only on https.
  writeFileSync(join(out, `${name}.gz`), gzipSync(content, { level: 9 }));
  writeFileSync(join(out, `${name}.br`), brotliCompressSync(content, { params: { [constants.BROTLI_PARAM_LGWIN]: 24 } }));
}
console.log(`built the web app in ${out}`);
