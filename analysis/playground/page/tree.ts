// The syntax tree of a YAML text, for changes that keep the rest of the text as it is.
import { yamlLanguage } from "@codemirror/lang-yaml";
import type { TextChange } from "./edit";

export type Node = ReturnType<typeof yamlLanguage.parser.parse>["topNode"];

export class Tree {
  readonly root: Node | undefined;

  constructor(readonly text: string) {
    this.root = this.inside(yamlLanguage.parser.parse(text).topNode.getChild("Document") ?? undefined);
  }

  // The value of a document, a pair or an item.
  inside(node: Node | undefined): Node | undefined {
    for (let part = node?.firstChild ?? null; part !== null; part = part.nextSibling) {
      if (part.name === "Anchored") return this.inside(part);
      if (/Mapping|Sequence|Literal|Alias/.test(part.name)) return part;
    }
    return undefined;
  }

  // The end without trailing comments and blanks.
  end(node: Node): number {
    let last = node.lastChild;
    while (last?.name === "Comment") last = last.prevSibling;
    return last === null ? node.from + this.text.slice(node.from, node.to).trimEnd().length : this.end(last);
  }

  // The end of the node's last line, after any comment.
  lineEnd(node: Node): number {
    return `${this.text}\n`.indexOf("\n", this.end(node));
  }

  source(node: Node | undefined): string {
    return node === undefined ? "" : this.text.slice(node.from, this.end(node));
  }
  word(node: Node | undefined): string {
    return this.source(node).replace(/^(["'])(.*)\1$/, "$2");
  }
  key(pair: Node): string {
    return this.word(pair.getChild("Key") ?? undefined);
  }
  pair(map: Node | undefined, key: string): Node | undefined {
    return map?.getChildren("Pair").find((one) => this.key(one) === key);
  }
  value(map: Node | undefined, key: string): Node | undefined {
    return this.inside(this.pair(map, key));
  }
  items(list: Node | undefined): Node[] {
    return list?.getChildren("Item") ?? [];
  }
  // As many blanks as the node has letters before it in its line.
  indent(node: Node): string {
    return " ".repeat(node.from - this.text.slice(0, node.from).lastIndexOf("\n") - 1);
  }

  // The mappings that can set the run's faults: the scenario, and then the `set` of its variant.
  layers(variant: string): Node[] {
    const chosen = this.items(this.value(this.root, "variants")).map((item) => this.inside(item))
      .find((one) => variant !== "" && this.word(this.value(one, "name")) === variant);
    return [this.root, this.value(chosen, "set")].filter((map) => map !== undefined);
  }

  // The pairs whose lists make up the run's faults, in their order.
  faultLists(variant: string): Node[] {
    let lists: Node[] = [];
    for (const map of this.layers(variant)) {
      const [all, added] = [this.pair(map, "faults"), this.pair(map, "add_faults")];
      if (all !== undefined) lists = [all];
      if (added !== undefined) lists.push(added);
    }
    return lists;
  }

  // A list as the value of a pair, in the style of the pair's mapping.
  listFor(pair: Node, entries: string[]): string {
    if (entries.length === 0 || pair.parent?.name === "FlowMapping") return ` [${entries.join(", ")}]`;
    return entries.map((entry) => `\n${this.indent(pair)}  - ${entry}`).join("");
  }

  // Removes a pair with its comma, or with its lines.
  removal(pair: Node): TextChange {
    const lineBegin = pair.from - this.indent(pair).length;
    const hasOwnLines = pair.parent?.name === "BlockMapping" && this.text.slice(lineBegin, pair.from).trim() === "";
    if (hasOwnLines) return { from: lineBegin, to: Math.min(this.lineEnd(pair) + 1, this.text.length), insert: "" };
    return { from: pair.from, to: pair.nextSibling?.name === "," ? pair.nextSibling.to : this.end(pair), insert: "" };
  }
}

export const insertion = (at: number, insert: string): TextChange => ({ from: at, to: at, insert });

// The changes come in the order of the text, and do not overlap.
export function applied(text: string, changes: TextChange[]): string {
  return changes.reduceRight((rest, { from, to, insert }) => rest.slice(0, from) + insert + rest.slice(to), text);
}
