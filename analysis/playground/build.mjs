// usage: node build.mjs FOLDER: makes FOLDER/playground.html from the page and FOLDER/engine.wasm.
import { createHash } from "node:crypto";
import { readFile, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";
import { notices } from "./notices.mjs";

const here = dirname(fileURLToPath(import.meta.url));
const scenarios = join(here, "../../scenarios");
const folder = process.argv[2];
if (folder === undefined) throw new Error("usage: node build.mjs FOLDER");

const bundled = []; // the files whose code is in the page

async function bundle(file, define) {
  const options = { entryPoints: [join(here, "page", file)], bundle: true, minify: true, write: false, format: "iife", target: "es2022", legalComments: "none", define };
  const result = await build({ ...options, metafile: true });
  for (const output of Object.values(result.metafile.outputs))
    for (const [path, input] of Object.entries(output.inputs)) if (input.bytesInOutput > 0) bundled.push(path);
  return result.outputFiles[0].text;
}

const pack = (data) => gzipSync(data, { level: 9 }).toString("base64");

// All shipped scenarios.
async function shipped() {
  const found = [];
  for (const group of ["", "pattern/", "papers/", "real/"])
    for (const name of (await readdir(join(scenarios, group))).sort())
      if (name.endsWith(".yaml")) found.push([`${group}${name.slice(0, -5)}`, await readFile(join(scenarios, group, name), "utf8")]);
  return found;
}

// The colours that all plots and pages share.
async function colours() {
  const table = await readFile(join(here, "../plot/colours.c"), "utf8");
  const rows = [...table.matchAll(/\{"(\w+)", "(#\w+)", "(#\w+)", "(#\w+)", "(#\w+)"/g)];
  if (rows.length !== table.match(/^ +\[COLOUR_/gm)?.length) throw new Error("cannot read the table in colours.c");
  const rule = (column) => `:root { ${rows.map((row) => `--${row[1]}: ${row[column]}; --on-${row[1]}: ${row[column + 1]};`).join(" ")} }`;
  return `${rule(2)}\n@media (prefers-color-scheme: dark) { ${rule(4)} }\n`;
}

const worker = await bundle("worker.ts", {});
const script = (await bundle("main.ts", { WORKER: JSON.stringify(worker) })).replaceAll("</script", "<\\/script");
const parts = {
  style: await colours() + await readFile(join(here, "page/page.css"), "utf8"),
  "script-hash": createHash("sha256").update(script).digest("base64"),
  script,
  notices: await notices(folder, bundled),
  scenarios: pack(JSON.stringify(await shipped())),
  engine: pack(await readFile(join(folder, "engine.wasm"))),
};
const page = (await readFile(join(here, "page/page.html"), "utf8")).replace(/\{\{([a-z-]+)\}\}/g, (_, name) => parts[name]);
await writeFile(join(folder, "playground.html"), page);
console.error(`${join(folder, "playground.html")}: ${Math.round(page.length / 1000)} kB`);
