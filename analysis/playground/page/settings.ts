// Moves the settings of `--set`, and those of a stored run's variant, into the scenario's text. There the visitor
// can see and change them. Client.prepare() checks that the run stays the same.
import type { PageData } from "./data";
import type { TextChange } from "./edit";
import type { Schema } from "./engine";
import { withFaultsInText } from "./faults";
import { Tree, applied, insertion, type Node } from "./tree";

type Setting = [key: string, value: string];

const DESIGN_KEYS = ["algorithm", "system"]; // a scenario has one of them

const namesOf = (schema: Schema, key: string): string[] => schema.properties?.[key]?.enum?.map(String) ?? [];

// The keys on the way to a setting. The last one can contain dots, as in scenarios/language/read/graft.c.
function pathOf(key: string, systems: string[]): string[] {
  const parts = key.split(".");
  let depth = parts.length;
  if ([...systems, "assumed"].includes(parts[0] ?? "")) depth = 2;
  if (key.startsWith("cluster.overrides.")) depth = 4;
  return parts.length <= depth ? parts : [...parts.slice(0, depth - 1), parts.slice(depth - 1).join(".")];
}

// The value inside mappings with these keys. Between braces, a text such as `uniform(1ms, 5ms)` needs quotes.
function nested(path: string[], value: string): string {
  const needsQuotes = new Tree(value).root?.name === "Literal" && /[,[\]{}]/.test(value);
  return path.reduceRight((inner, key) => `{${key}: ${inner}}`, needsQuotes ? JSON.stringify(value) : value);
}

function newPair(tree: Tree, map: Node, pair: string): TextChange {
  const last = map.getChildren("Pair").at(-1);
  if (last === undefined) return insertion(map.from + 1, pair);
  if (map.name === "FlowMapping") return insertion(tree.end(last), `, ${pair}`);
  return insertion(tree.lineEnd(last), `\n${tree.indent(last)}${pair}`);
}

// Gives the key at this path a value. Undefined: the text has no place for it, for example behind an alias.
export function setValue(tree: Tree, [key = "", ...rest]: string[], value: string, parent = tree.root): TextChange | undefined {
  if (parent?.name.endsWith("Sequence") === true) {
    const item = tree.inside(tree.items(parent)[Number(key)]);
    if (item === undefined) return undefined;
    return rest.length > 0 ? setValue(tree, rest, value, item) : { from: item.from, to: tree.end(item), insert: nested([], value) };
  }
  if (parent?.name.endsWith("Mapping") !== true) return undefined;
  const pair = tree.pair(parent, key);
  const old = tree.inside(pair);
  if (old !== undefined && rest.length > 0) return setValue(tree, rest, value, old);
  const insert = `${key}: ${nested(rest, value)}`;
  return pair === undefined ? newPair(tree, parent, insert) : { from: pair.from, to: tree.end(pair), insert };
}

function without(text: string, keys: string[]): string {
  const tree = new Tree(text);
  const pairs = tree.root?.getChildren("Pair").filter((pair) => keys.includes(tree.key(pair))) ?? [];
  return applied(text, pairs.map((pair) => tree.removal(pair)));
}

// `raft={pre_vote: true}` keeps the other keys of its section.
function singleSettings([key, value]: Setting): Setting[] {
  const tree = new Tree(value);
  const pairs = tree.root?.name === "FlowMapping" && !key.includes(".") ? tree.root.getChildren("Pair") : [];
  return pairs.length === 0 ? [[key, value]] : pairs.map((pair) => [`${key}.${tree.key(pair)}`, tree.source(tree.inside(pair))]);
}

// The keys that the variants and `draw` set. They override the rest of the text, whereas a setting overrides them.
function overridingKeys(tree: Tree): string[] {
  const sets = tree.items(tree.value(tree.root, "variants")).map((item) => tree.value(tree.inside(item), "set"));
  return [...sets, tree.value(tree.root, "draw")].flatMap((map) => map?.getChildren("Pair").map((pair) => tree.key(pair)) ?? []);
}

const overlap = (a: string, b: string): boolean => `${a}.`.startsWith(`${b}.`) || `${b}.`.startsWith(`${a}.`);

// Leaves those settings that have no place in the text, and those that overlap one of the keys in `staying`.
function moveSettings({ text, changes, ...rest }: PageData, staying: string[], systems: string[]): PageData {
  const kept: Setting[] = [];
  for (const [key, value] of changes.flatMap(singleSettings)) {
    const isOneLine = /^[\w.-]+$/.test(key) && !value.includes("\n") && new Tree(value).root?.name.startsWith("Block") !== true;
    const stays = !isOneLine || [...staying, ...kept.map(([earlier]) => earlier)].some((other) => overlap(key, other));
    const change = stays ? undefined : setValue(new Tree(text), pathOf(key, systems), value);
    if (change === undefined) kept.push([key, value]);
    else text = without(applied(text, [change]), DESIGN_KEYS.includes(key) ? DESIGN_KEYS.filter((other) => other !== key) : []);
  }
  return { ...rest, text, changes: kept };
}

// Other forms of `given`. The first one has the most settings in its text.
export function formsWithSettingsInText(given: PageData, schema: Schema): PageData[] {
  // The settings of a stored run include those of its variant, and the values that it has drawn.
  const alone = given.isStored === true ? { ...given, text: without(given.text, ["variants", "draw"]), variant: "" } : given;
  const data = { ...alone, ...withFaultsInText(alone) };
  const systems = namesOf(schema, "system");
  const overriding = overridingKeys(new Tree(data.text));
  const withSameDesign = moveSettings(data, [...overriding, ...DESIGN_KEYS], systems);
  if (overriding.length > 0) return [withSameDesign, data]; // they can need the sections of the present algorithm
  // The engine refuses the first form if the text has a section of its earlier algorithm. A comparison may need that section.
  return [moveSettings(data, [], systems), withSameDesign, data];
}
