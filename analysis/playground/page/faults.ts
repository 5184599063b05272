// Changes the faults in the scenario's text. Everything else in the text stays as it is, comments included.
import { instant, type TextChange } from "./edit";
import type { Ask, Fault } from "./engine";
import type { Scene } from "./scene";
import { applied, insertion, Tree } from "./tree";

const OF_FAULTS = /^(add_)?faults(\.|$)/; // the keys that change the list of faults
const UNITS: Record<string, number> = { ns: 1, us: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9, d: 86400e9 };

function newList(tree: Tree, key: string, entries: string[]): TextChange {
  const last = tree.root?.getChildren("Pair").at(-1);
  if (last === undefined) throw new Error("The scenario has no keys.");
  const pair = `${key}:${tree.listFor(last, entries)}`;
  if (tree.root?.name === "FlowMapping") return insertion(tree.end(last), `, ${pair}`);
  return insertion(tree.text.length, `${tree.text.endsWith("\n") ? "" : "\n"}\n${tree.indent(last)}${pair}\n`);
}

// Adds entries after the run's last fault. So the faults that are there already keep their draws.
export function addFaults(text: string, variant: string, entries: string[]): TextChange {
  const tree = new Tree(text);
  const pair = tree.faultLists(variant).at(-1);
  if (pair === undefined) return newList(tree, tree.pair(tree.root, "extends") === undefined ? "faults" : "add_faults", entries);
  const list = tree.inside(pair);
  const last = tree.items(list).at(-1);
  if (list?.name === "Alias") throw new Error(`The faults are the alias \`${tree.source(list)}\`. Add the fault to its list in the text.`);
  if (list === undefined || last === undefined) return { from: pair.from, to: tree.end(pair), insert: `${tree.key(pair)}:${tree.listFor(pair, entries)}` };
  if (list.name === "FlowSequence") return insertion(tree.end(last), entries.map((entry) => `, ${entry}`).join(""));
  return insertion(tree.lineEnd(last), entries.map((entry) => `\n${tree.indent(list)}- ${entry}`).join(""));
}

// Makes these entries the run's only faults, in the last mapping that sets any.
function replaceFaults(tree: Tree, variant: string, entries: string[]): TextChange[] {
  const pairs = tree.layers(variant).map((map) => map.getChildren("Pair").filter((pair) => OF_FAULTS.test(tree.key(pair))));
  const [first, ...others] = pairs.filter((some) => some.length > 0).at(-1) ?? [];
  if (first === undefined) return [newList(tree, "faults", entries)];
  return [{ from: first.from, to: tree.end(first), insert: `faults:${tree.listFor(first, entries)}` }, ...others.map((pair) => tree.removal(pair))];
}

// Moves the lists of `--set faults=…` and `--set add_faults=…` into the text, where the visitor can see and change them.
export function withFaultsInText({ text, variant, changes }: Ask): Pick<Ask, "text" | "changes"> {
  let kept: Ask["changes"] = [];
  for (const [key, value] of changes) {
    const [tree, given] = [new Tree(text), new Tree(value)];
    const hasPlace = tree.root?.name.endsWith("Mapping") === true && tree.inside(tree.faultLists(variant).at(-1))?.name !== "Alias";
    if ((key !== "faults" && key !== "add_faults") || given.root?.name !== "FlowSequence" || !hasPlace) {
      kept.push([key, value]);
      continue;
    }
    const entries = given.items(given.root).map((item) => given.source(item));
    if (key === "faults") kept = kept.filter(([earlier]) => !OF_FAULTS.test(earlier));
    const edits = key === "faults" ? replaceFaults(tree, variant, entries) : [addFaults(text, variant, entries)];
    text = applied(text, edits);
  }
  return { text, changes: kept };
}

// Removes the run's faults, `chaos:` and `hiccups:`. Undefined: the text has none, or a variant or a setting needs a list.
export function removeFaults({ text, variant, changes }: Ask): TextChange[] | undefined {
  if (/\b(faults|hiccups)\.\d/.test(text) || changes.some(([key]) => OF_FAULTS.test(key) || key.startsWith("hiccups"))) return undefined;
  const blocks = [...text.matchAll(/^(?:faults|add_faults|chaos|hiccups):.*(?:\n+[ \t\]}#-].*)*\n*/gm)];
  const own = (block: string): string => block.replace(/(?<=\n)(?:#.*\n*)+$/, ""); // the last comments belong to the next key
  const edits = blocks.map(({ index, 0: block }) => ({ from: index, to: index + own(block).length, insert: "" }));
  const tree = new Tree(text);
  if (tree.faultLists(variant).some((pair) => pair.parent?.from !== tree.root?.from)) edits.push(...replaceFaults(tree, variant, []));
  return edits.length === 0 ? undefined : edits;
}

// Unless a variant is chosen, `conclave run` loads and runs all of them. So this adds one that changes nothing, and chooses it.
// The others stay, because they make the options of their algorithms valid.
export function withOneRun(ask: Ask, variants: string[]): Ask {
  const tree = new Tree(ask.text);
  const list = tree.value(tree.root, "variants");
  if (ask.variant !== "" || list === undefined || tree.items(list).length === 0) return ask;
  let variant = "as written";
  while (variants.includes(variant)) variant += "_";
  const entry = `{name: ${variant}, set: {}}`;
  const { from, insert } = list.name === "FlowSequence" ? insertion(list.from + 1, `${entry}, `) : insertion(list.from, `- ${entry}\n${tree.indent(list)}`);
  return { ...ask, variant, text: ask.text.slice(0, from) + insert + ask.text.slice(from) };
}

// In nanoseconds. NaN: the duration is drawn, or has several units.
function duration(word: string): number {
  const [, number, unit = ""] = /^([\d.]+) ?([a-z]+)$/.exec(word) ?? [];
  return Number(number) * (UNITS[unit] ?? NaN);
}

const OF_LINKS = ["block", "hold", "loss", "duplicate", "latency", "isolate", "partition"];

// Whether a fault of the run acts on the messages of a way. Its target is "n1 n2 | n3": groups, or senders and receivers.
function actsOn(scene: Scene, { kind, target }: Fault, [from, to]: [string, string], isBothWays: boolean, time: number): boolean {
  const { nodes, members } = scene.told;
  const groups = target.split(" | ").map((group) => group.split(" "));
  const [first = [], second] = groups;
  const isCut = scene.linksAt(time).some((link) => link.cut && nodes[link.from]?.name === from && nodes[link.to]?.name === to);
  const isRing = first.length === members;
  if (kind === "partition") return isCut && (isRing || groups.some((group) => group.includes(from) !== group.includes(to)));
  if (kind === "isolate" && !isCut) return false;
  if (second === undefined) return target === "" || first.includes(from) || first.includes(to);
  return (first.includes(from) && second.includes(to)) || (isBothWays && first.includes(to) && second.includes(from));
}

// Sets `for` so that each fault on one of these ways (sender, receiver) ends at `time`. The run says whom a fault has hit.
// Finds only faults that begin once, at a fixed time.
export function endLinkFaults({ text, variant }: Ask, scene: Scene, ways: [string, string][], time: number): TextChange[] {
  const tree = new Tree(text);
  const entries = tree.faultLists(variant).flatMap((pair) => tree.items(tree.inside(pair))).map((item) => tree.inside(item));
  const unmatched = new Set(scene.told.run.faults); // those that begin together have the order of their entries
  return entries.flatMap((entry) => {
    const kind = OF_LINKS.find((key) => tree.pair(entry, key) !== undefined);
    const [at, length] = [tree.pair(entry, "at"), tree.value(entry, "for")];
    const begin = Math.round(duration(tree.word(tree.inside(at))));
    const fault = [...unmatched].find((one) => one.kind === kind && one.begin_ns === begin);
    if (at === undefined || fault === undefined) return [];
    unmatched.delete(fault);
    const isBothWays = [entry, tree.value(entry, fault.kind)].some((map) => tree.pair(map, "between") !== undefined);
    const isActive = begin <= time && time < fault.end_ns && tree.pair(entry, "every") === undefined;
    if (!isActive || !ways.some((way) => actsOn(scene, fault, way, isBothWays, time))) return [];
    const lasts = instant(Math.max(time - begin, 1));
    if (length !== undefined) return [{ from: length.from, to: tree.end(length), insert: lasts }];
    return [insertion(tree.end(at), `${entry?.name === "FlowMapping" ? ", " : `\n${tree.indent(at)}`}for: ${lasts}`)];
  });
}
