// A list that overrides one key of the scenario, as `--set` does.
type Changes = [string, string][];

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
