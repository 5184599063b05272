// The settings that override the scenario's text, as those of `--set` do.
import { button, element } from "./stage";

type Changes = [string, string][];

// Each setting, with a button that removes it.
export function overrideList(changes: Changes, onChange: (changes: Changes) => void): (string | HTMLElement)[] {
  return [
    "These settings override the text:",
    ...changes.map((change) => {
      const setting = change.join("=");
      const remove = button("Remove", () => onChange(changes.filter((other) => other !== change)));
      remove.setAttribute("aria-label", `Remove ${setting}`);
      const line = element("span");
      line.append(element("code", "", setting), " ", remove);
      return line;
    }),
  ];
}

// A list that overrides one key.
export class Switch {
  values: string[] = [];
  private changes: Changes = [];

  constructor(private readonly list: HTMLSelectElement, private readonly key: string, onChange: (changes: Changes) => void) {
    list.addEventListener("change", () => {
      const others = this.changes.filter(([other]) => other !== key);
      onChange(list.value === "" ? others : [...others, [key, list.value]]);
    });
  }

  show(changes: Changes): void {
    this.changes = changes;
    const chosen = new Map(changes).get(this.key) ?? "";
    this.list.replaceChildren(...[...new Set(["", ...this.values, chosen])].map((value) => new Option(value === "" ? "as written" : value, value)));
    this.list.value = chosen;
  }
}
