// The menu of actions beside a server. A dialogue, so that it also works by touch and with the keyboard.
import { clusterActions, linkActions, serverActions, type Action, type Given } from "./actions";
import type { Scene } from "./scene";
import { button, element } from "./stage";

const DURATION = "[0-9.]+(ns|us|ms|s|m|h|d)";
const LENGTHS = ["100ms", "1s", "3s", "10s", "1m"];

// A text field. Its content goes into the scenario, so only letters, digits and signs of numbers may be in it.
function field(label: string, value: string, pattern = "[\\-+0-9a-z.%]+"): { label: HTMLElement; input: HTMLInputElement } {
  const around = element("label", "field", `${label} `);
  const input = element("input");
  input.value = value;
  input.pattern = pattern;
  input.required = true;
  input.size = 7;
  input.autocomplete = "off";
  around.append(input);
  return { label: around, input };
}

export class Menu {
  private length = "3s";
  private isOfService = false; // the open menu is that of a service, or of a link to one
  private readonly given: Given = { length: "", value: "", ways: [], group: [] };

  // `restorer` gives what ends the faults on these ways now; undefined: the page can end none.
  constructor(
    private readonly dialog: HTMLDialogElement,
    private readonly act: (entries: string[], isOfService: boolean) => void,
    private readonly restorer: (scene: Scene, ways: Given["ways"]) => (() => void) | undefined,
  ) {
    dialog.addEventListener("click", (event) => {
      if (event.target === dialog) dialog.close();
    });
  }

  // `first` stands above the actions, and `more` below them.
  private fill(title: string, actions: Action[], more: HTMLElement[], first: HTMLElement[] = []): void {
    const head = element("div", "head");
    const close = element("button", "close", "×");
    close.setAttribute("aria-label", "Close");
    close.addEventListener("click", () => this.dialog.close());
    head.append(element("h2", "", title), close);
    const length = this.lengths();
    const list = element("div", "actions");
    for (const action of actions) list.append(this.entry(action, length.input));
    this.dialog.replaceChildren(head, ...first, list, ...more);
    if (actions.some((one) => one.lasts === true)) list.before(length.label);
    if (!this.dialog.open) this.dialog.showModal();
    list.querySelector<HTMLButtonElement>("button:enabled")?.focus();
  }

  private entry(action: Action, length: HTMLInputElement): HTMLElement {
    const box = element("div", "action");
    const button = element("button");
    button.append(element("b", "", action.words), element("span", "", action.about));
    const own = action.field === undefined ? undefined : field(action.field.label, action.field.value);
    own?.input.setAttribute("aria-label", `${action.words}: ${own.label.textContent.trim()}`);
    button.disabled = action.needsGroup === true;
    button.classList.toggle("for-group", action.needsGroup);
    button.addEventListener("click", () => {
      if (own?.input.reportValidity() === false || (action.lasts === true && !length.reportValidity())) return;
      const entries = action.entries({ ...this.given, value: own?.input.value ?? "" });
      if (entries.length === 0) return;
      this.length = length.value;
      this.dialog.close();
      this.act(action.lasts === true ? entries.map((entry) => `for: ${this.length}, ${entry}`) : entries, this.isOfService);
    });
    box.append(button, ...(own === undefined ? [] : [own.label]));
    return box;
  }

  private lengths(): { label: HTMLElement; input: HTMLInputElement } {
    const made = field("How long it lasts", this.length, DURATION);
    const list = element("datalist");
    list.id = "lengths";
    for (const one of LENGTHS) list.append(new Option("", one));
    made.input.setAttribute("list", list.id);
    made.label.classList.add("length");
    made.label.append(list);
    return made;
  }

  // Says why there is nothing to choose.
  refuse(reason: string): void {
    this.fill("No fault can begin now", [], [element("p", "", reason)]);
  }

  forServer(scene: Scene, node: number, time: number): void {
    const name = scene.told.nodes[node]?.name ?? "";
    this.isOfService = node >= scene.told.members;
    const peers = element("p", "peers", `Messages between ${name} and `);
    scene.told.nodes.forEach((peer, other) => {
      if (other === node) return;
      const button = element("button", "", peer.name);
      button.addEventListener("click", () => this.forLink(scene, node, other));
      peers.append(button, " ");
    });
    const more = scene.stateOf(node, time).running ? [peers] : [];
    this.fill(`What happens to ${name}?`, serverActions(scene, node, time), more);
  }

  forLink(scene: Scene, from: number, to: number): void {
    const [a, b] = [scene.nameOf(from), scene.nameOf(to)];
    const ways: [string, [number, number][]][] = [
      ["in both directions", [[from, to], [to, from]]],
      [`only from ${a} to ${b}`, [[from, to]]],
      [`only from ${b} to ${a}`, [[to, from]]],
    ];
    let names: Given["ways"] = []; // of the chosen ways, as the run has them
    this.isOfService = Math.max(from, to) >= scene.told.members;
    const label = element("label", "length", "Messages ");
    const select = element("select");
    for (const [words] of ways) select.append(new Option(words));
    const restore = button("Restore", () => {
      this.dialog.close();
      this.restorer(scene, names)?.();
    }, "main");
    restore.title = "The faults that act on these messages end now, also for other servers.";
    const choose = (): void => {
      const chosen = ways[select.selectedIndex]?.[1] ?? [];
      names = chosen.map(([sender, receiver]) => [scene.nameOf(sender), scene.nameOf(receiver)]);
      this.given.ways = chosen.map(([sender, receiver]) => [scene.selectorOf(sender), scene.selectorOf(receiver)]);
      restore.hidden = this.restorer(scene, names) === undefined;
    };
    select.addEventListener("change", choose);
    choose();
    label.append(select);
    this.fill(`Messages between ${a} and ${b}`, linkActions, [], [label, restore]);
  }

  forCluster(scene: Scene): void {
    const group = element("fieldset", "length");
    group.append(element("legend", "", "Only some servers (none chosen: all)"));
    this.given.group = [];
    this.isOfService = false;
    for (const { name } of scene.told.nodes.slice(0, scene.told.members)) {
      const label = element("label", "", ` ${name}`);
      const box = element("input");
      box.type = "checkbox";
      box.addEventListener("change", () => {
        this.given.group = [...this.given.group.filter((one) => one !== name), ...(box.checked ? [name] : [])];
        const isPart = this.given.group.length > 0 && this.given.group.length < scene.told.members;
        for (const button of this.dialog.querySelectorAll<HTMLButtonElement>(".for-group")) button.disabled = !isPart;
      });
      label.prepend(box);
      group.append(label, " ");
    }
    this.fill("What happens to the whole cluster?", clusterActions(scene), [], [group]);
  }
}
