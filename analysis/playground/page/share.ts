// Ways to take a run out of the page.
import { get } from "./controls";
import type { PageData } from "./data";
import { type Ask, EVENTS_MAX, type Told } from "./engine";
import { withOneRun } from "./faults";

function quote(word: string): string {
  return /^[\w.,:=/%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

// A shell command that repeats `run`, which is undefined after an error. If the text is that of `shipped`, its name is enough.
export function command(ask: Ask, run: Told["run"] | undefined, shipped: string | undefined): string {
  const words = ["conclave", "run", shipped === ask.text ? ask.name : "-"];
  const seed = run?.seed ?? ask.seed;
  if (seed !== "") words.push("--seed", seed);
  if (run?.outcome === "event_limit") words.push("--max-events", String(EVENTS_MAX));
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
async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

function tell(sentence: string, text: string): void {
  get("copied", HTMLElement).textContent = sentence;
  get("command", HTMLElement).textContent = text;
  get("command", HTMLElement).hidden = text === "";
  get("taken", HTMLDialogElement).showModal();
}

async function copyAndTell(text: string, what: string): Promise<void> {
  tell(`${(await copy(text)) ? "Copied" : "Copy"} ${what}.`, text);
}

// `told` is the run of `ask`; undefined: the scenario has an error.
export function copyCommand(ask: Ask, told: Told | undefined, shipped: string | undefined): Promise<void> {
  if (told === undefined)
    return copyAndTell(
      command(ask, undefined, shipped),
      "this command. The page cannot run its scenario, so the command does not repeat the run that you see",
    );
  const files = ask.files.map(([path]) => path).join(", ");
  const place = files === "" ? "" : `in the folder from which the scenario reads ${files}, `;
  const limit = told.run.outcome === "event_limit" ? ". Without --max-events, the run goes on" : "";
  return copyAndTell(
    command(withOneRun(ask, told.variants), told.run, shipped),
    `this command: in a terminal, ${place}it repeats exactly this run${limit}`,
  );
}

// ---- Links ------------------------------------------------------------------------------------

async function through(bytes: BlobPart, stream: CompressionStream | DecompressionStream): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

// The part of a link after `#`. The server that sends the page never sees it.
async function pack(data: PageData): Promise<string> {
  const bytes = await through(JSON.stringify(data), new CompressionStream("deflate-raw"));
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

export async function copyLink(data: PageData): Promise<void> {
  if (location.protocol === "blob:") {
    tell("This page belongs to a report, and has no address that a link could name. To share the run, use “Copy as a command”.", "");
    return;
  }
  const reach =
    location.protocol === "file:" ? ", but only on this computer, because the page is a file. To share links, put the file on a web server" : "";
  await copyAndTell(`${location.href.replace(/#.*/, "")}#${await pack(data)}`, `this link: it opens this page with your scenario${reach}`);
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
