// The notices of all software in the page, as HTML.
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { URL } from "node:url";

const PERMITTED = ["MIT", "ISC", "BSD-2-Clause", "BSD-3-Clause"];

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

// What wasm/build links, as [name, file of the notice].
const ofEngine = (folder) => [
  ["Conclave", new URL("../../LICENSE", import.meta.url)],
  ["libfyaml", join(folder, "licences/libfyaml")],
  ["xxhash", join(folder, "licences/xxhash")],
  ["libutf8proc", join(folder, "licences/libutf8proc")],
  ["wasi-libc", "/usr/share/doc/wasi-libc/copyright"],
  ["compiler-rt", new URL("../../cmake/licences/compiler-rt", import.meta.url)],
];

async function ofPackage(folder) {
  const { name, license } = JSON.parse(await readFile(join(folder, "package.json"), "utf8"));
  if (!PERMITTED.includes(license)) throw new Error(`${name} has the licence ${license}; the page may contain only ${PERMITTED.join(", ")}`);
  const file = (await readdir(folder)).find((entry) => /^licen[cs]e/i.test(entry));
  if (file === undefined) throw new Error(`${name} has no file with its licence`);
  return [name, join(folder, file)];
}

// `folder` has the engine, and `bundled` are the paths of the scripts in the page.
export async function notices(folder, bundled) {
  const packages = new Set(bundled.flatMap((path) => path.match(/^.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const parts = [...ofEngine(folder), ...await Promise.all([...packages].sort().map(ofPackage))];
  const sections = parts.map(async ([name, file]) =>
    `<details><summary>${escaped(name)}</summary><pre>${escaped((await readFile(file, "utf8")).trim())}</pre></details>`);
  return (await Promise.all(sections)).join("\n");
}
