// Ways to take a run out of the page.
import type { PageData } from "./data";
import type { Ask } from "./engine";

function quote(word: string): string {
  return /^[\w.,:=/%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

// A shell command that repeats the run. `seed` can be empty: the scenario's own. If the text is that of `shipped`, its name is enough.
export function command(ask: Ask, seed: string, shipped: string | undefined): string {
  const words = ["conclave", "run", shipped === ask.text ? ask.name : "-"];
  if (seed !== "") words.push("--seed", seed);
  if (ask.variant !== "") words.push("--variant", ask.variant);
  for (const [key, value] of ask.changes) words.push("--set", `${key}=${value}`);
  const line = words.map(quote).join(" ");
  if (shipped === ask.text) return line;
  let end = "END";
  while (ask.text.split("\n").includes(end)) end += "_";
  return `${line} <<'${end}'\n${ask.text}${ask.text.endsWith("\n") ? "" : "\n"}${end}`;
}

export function save(name: string, type: string, content: BlobPart): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}

// False: the browser does not allow it.
export async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

// ---- Links ------------------------------------------------------------------------------------

async function through(bytes: BlobPart, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

// The part of a link after `#`. The server that sends the page never sees it.
export async function pack(data: PageData): Promise<string> {
  const bytes = await through(JSON.stringify(data), new CompressionStream("deflate-raw"));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

const isText = (value: unknown): value is string => typeof value === "string";
const isPairs = (value: unknown): value is [string, string][] =>
  Array.isArray(value) && value.every((pair) => Array.isArray(pair) && pair.length === 2 && pair.every(isText));

// A link can come from a stranger, so each part is checked. Undefined: the link is damaged.
export async function unpackLink(fragment: string): Promise<PageData | undefined> {
  try {
    const bytes = Uint8Array.from(atob(fragment.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
    const data = JSON.parse(new TextDecoder().decode(await through(bytes, new DecompressionStream("deflate-raw")))) as Record<string, unknown>;
    const { name, text, seed, variant, changes, files, twin } = data;
    if (!isText(name) || !isText(text) || !isText(seed) || !/^\d*$/.test(seed) || !isText(variant) || !isText(twin)) return undefined;
    return isPairs(changes) && isPairs(files) ? { name, text, seed, variant, changes, files, twin } : undefined;
  } catch {
    return undefined;
  }
}
