// What the visitor chooses besides the text: the scenario or a draft, the seed, the variant, and the overriding settings.
import type { Client } from "./client";
import { get, onClick } from "./controls";
import { loadScenarios, type PageData } from "./data";
import { Drafts } from "./drafts";
import { notify, showProblem } from "./notices";
import { button } from "./stage";
import { overrideList, Switch } from "./switch";

// The folders of the shipped scenarios.
const GROUPS = [["", "Examples"], ["pattern/", "Rules of thumb"], ["papers/", "From papers"], ["real/", "Next to real libraries"]] as const;
const SIZES = ["1", "2", "3", "4", "5", "6", "7", "9", "15", "25"];
const SEED_MAX = 2n ** 64n - 1n;

interface Listener {
  open(): void; // `data` is another scenario
  change(): void; // it is the same scenario, with another choice
}

export class Choices {
  private scenarios = new Map<string, string>();
  private readonly drafts = new Drafts();
  private readonly own: PageData; // the scenario with which the page has opened

  private readonly seed = get("seed", HTMLInputElement);
  private readonly variant = get("variant", HTMLSelectElement);
  private readonly shipped = get("shipped", HTMLSelectElement);
  private readonly algorithms = new Switch(get("set-algorithm", HTMLSelectElement), "algorithm", (changes) => this.override(changes));
  private readonly sizes = new Switch(get("set-nodes", HTMLSelectElement), "cluster.nodes", (changes) => this.override(changes));

  // `data.text` is the text before the visitor's edits.
  constructor(public data: PageData, private readonly listener: Listener) {
    this.own = { ...data };
    onClick("dice", () => this.useSeed(String(1 + Math.floor(Math.random() * 99999))));
    this.seed.addEventListener("change", () => this.useSeed(this.seed.value.trim()));
    this.variant.addEventListener("change", () => {
      this.data.variant = this.variant.value;
      listener.change();
    });
    this.shipped.addEventListener("change", () => {
      const name = this.shipped.value;
      const draft = Number(/^#(\d+)$/.exec(name)?.[1]);
      if (draft in this.drafts.all) this.load({ ...this.drafts.all[draft] }, draft);
      else this.load(name === "" ? this.own : { name, text: this.scenarios.get(name) ?? "" });
    });
  }

  // Opens the page's own scenario, and offers the last draft from before a reload.
  start(): void {
    this.open();
    this.offerDraft(this.drafts.all.length - 1);
  }

  async fillLists(client: Client): Promise<void> {
    this.scenarios = await loadScenarios();
    for (const [folder, label] of GROUPS) {
      const group = document.createElement("optgroup");
      group.label = label;
      const names = [...this.scenarios.keys()].filter((name) => name.replace(/[^/]*$/, "") === folder);
      group.append(...names.map((name) => new Option(name, name)));
      this.shipped.append(group);
    }
    this.sizes.values = SIZES;
    this.algorithms.values = (await client.schema()).properties?.["algorithm"]?.enum?.map(String) ?? [];
    this.show();
  }

  // Undefined: the scenario is not a shipped one.
  get shippedText(): string | undefined {
    return this.scenarios.get(this.data.name);
  }

  // Another scenario. `draft` is its number, if it is one.
  load(data: Partial<PageData>, draft?: number): void {
    const left = this.drafts.present;
    this.drafts.present = draft;
    this.data = { name: "", text: "", seed: "", variant: "", changes: [], files: [], twin: "", ...data };
    this.open();
    notify();
    if (left !== undefined && draft === undefined) this.offerDraft(left);
  }

  // A scenario becomes a draft with the first edit of its text.
  keepDraft(edited: PageData, isTextEdited: boolean): void {
    if (this.drafts.present === undefined && !isTextEdited) return;
    this.drafts.keep(edited);
    this.show();
  }

  // The seed of the run stands in an empty field.
  showSeed(seed: string): void {
    this.seed.placeholder = seed;
  }

  showVariants(names: string[]): void {
    this.variant.replaceChildren(new Option("as written", ""), ...names.map((name) => new Option(name, name)));
    this.variant.value = this.data.variant;
    get("variants", HTMLElement).hidden = names.length === 0 || this.data.isStored === true;
  }

  private open(): void {
    this.seed.value = this.data.seed;
    this.show();
    this.listener.open();
  }

  private show(): void {
    this.algorithms.show(this.data.changes);
    this.sizes.show(this.data.changes);
    const overrides = get("overrides", HTMLElement);
    overrides.hidden = this.data.changes.length === 0;
    overrides.replaceChildren(...overrideList(this.data.changes, (changes) => this.override(changes)));
    const { all, present } = this.drafts;
    const drafts = get("drafts", HTMLOptGroupElement);
    drafts.hidden = all.length === 0;
    drafts.replaceChildren(...all.map(({ name }, index) => new Option(`edit ${index + 1}: ${name}`, `#${index}`)));
    if (present !== undefined) this.shipped.value = `#${present}`;
    else this.shipped.value = this.scenarios.has(this.data.name) ? this.data.name : "";
  }

  private offerDraft(index: number): void {
    const draft = this.drafts.all[index];
    if (draft === undefined) return;
    notify("Your edited scenario is kept under “Your edits” in the list of scenarios. ", button("Return to it", () => this.load(draft, index)));
  }

  private override(changes: [string, string][]): void {
    this.data.changes = changes;
    this.show();
    this.listener.change();
  }

  private useSeed(seed: string): void {
    const isValid = /^\d*$/.test(seed) && BigInt(seed) <= SEED_MAX;
    if (isValid) this.data.seed = seed;
    this.seed.value = this.data.seed;
    if (isValid) this.listener.change();
    else showProblem(`\`${seed}\` is not a seed. Write a whole number from 0 to ${SEED_MAX}. The run keeps its seed.`);
  }
}
