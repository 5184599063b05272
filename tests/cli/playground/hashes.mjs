// usage: node hashes.mjs CONCLAVE [large]: runs scenarios in the engine of the built page, and with the commands that the page copies.
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { build } from "../../../analysis/playground/node_modules/esbuild/lib/main.js";

const [conclave, sample] = process.argv.slice(2);
const page = readFileSync("build-playground/playground.html", "utf8");
const packed = (id) => gunzipSync(Buffer.from(new RegExp(`id="${id}">([^<]*)<`).exec(page)[1], "base64"));
const contents = 'export { Engine } from "./engine"; export { command } from "./share"; export { withOneRun } from "./faults";';
const bundle = await build({ stdin: { contents, resolveDir: "analysis/playground/page" }, bundle: true, write: false, format: "esm" });
const { Engine, command, withOneRun } = await import(`data:text/javascript;base64,${Buffer.from(bundle.outputFiles[0].contents).toString("base64")}`);
const module = await WebAssembly.compile(packed("engine"));
let engine = await Engine.start(module);

// Leaders lose their place in several ways, because the picture looks at a node also in the middle of such a change.
const FAULTS = `duration: 40s
cluster: {nodes: 3}
faults:
  - {at: 6s, for: 7s, isolate: leader}
  - {at: 16s, for: 5s, pause: leader}
  - {at: 24s, for: 3s, crash: leader}
`;

let compared = 0;
function fail(what, problem) {
  console.error(`${what}: ${problem}`);
  process.exitCode = 1;
}

// Returns the variants of the scenario.
async function compare(name, text, variant = "") {
  const what = variant === "" ? name : `${name}, ${variant}`;
  const ask = { name, text, variant, changes: [], seed: "", files: [] };
  let answer;
  try {
    answer = engine.simulate({ ask, counterfactual: [] }).main;
  } catch (error) {
    fail(what, error.message);
    engine = await Engine.start(module);
    return [];
  }
  const { told, errors } = answer;
  if (told === undefined) {
    // Only the variants of `real/` may need a library that no browser has.
    const needsLibrary = name.startsWith("real/") && variant !== "" && /libraft|etcd_raft/.test(errors[0].message);
    if (!needsLibrary) fail(what, errors[0].message);
    return [];
  }
  const { run } = told;
  const copied = command(withOneRun(ask, told.variants), run, undefined);
  const { stdout, stderr } = spawnSync("bash", ["-c", `conclave() { "$0" "$@"; }\n${copied}`, conclave], { encoding: "utf8" });
  const hash = /, hash ([0-9a-f]{16})/.exec(stdout)?.[1];
  if (hash !== run.trace_hash) fail(what, `the page has the hash ${run.trace_hash}, and the program ${hash ?? stderr}`);
  compared++;
  return told.variants;
}

const { properties } = engine.schema();
for (const key of sample === "large" ? ["algorithm", "system"] : ["algorithm"])
  for (const name of properties[key].enum) await compare(`${key} ${name}`, `${key}: ${name}\n${FAULTS}`);
if (sample === "large")
  for (const [name, text] of JSON.parse(packed("scenarios")))
    for (const variant of await compare(name, text)) await compare(name, text, variant);
if (compared === 0) fail("the page", "it has no algorithms");
console.log(`compared ${compared} runs`);
