// A counterfactual run: the dialogue that chooses its settings, and what they change.
import { counterfactualIdeas } from "./actions";
import { get, onClick } from "./controls";
import { counterfactualError } from "./edit";
import type { Election, Pair } from "./engine";
import { seconds, type Why } from "./panels";
import type { Scene } from "./scene";
import { element } from "./stage";

const LISTED_MAX = 200;

// Buttons for settings that are worth a try. A click adds the setting to the lines of the field, or removes it.
function ideaButtons(field: HTMLTextAreaElement, ideas: string[]): HTMLElement[] {
  const lines = (): string[] => field.value.split("\n").map((line) => line.trim()).filter((line) => line !== "");
  return ideas.map((idea) => {
    const button = element("button", "idea", idea);
    button.type = "button";
    button.addEventListener("click", () => {
      const others = lines().filter((line) => line !== idea);
      field.value = (others.length < lines().length ? others : [...others, idea]).join("\n");
    });
    return button;
  });
}

// The settings are lines KEY=VALUE; "" stands for no counterfactual run.
export class CounterfactualDialog {
  private readonly field = get("counterfactual-changes", HTMLTextAreaElement);

  constructor(onSubmit: (settings: string) => void) {
    const { field } = this;
    onClick("counterfactual-show", () => field.setCustomValidity(counterfactualError(field.value)));
    field.addEventListener("input", () => field.setCustomValidity(""));
    get("counterfactual-form", HTMLFormElement).addEventListener("submit", (event) =>
      onSubmit(event.submitter?.id === "counterfactual-remove" ? "" : field.value.trim()));
  }

  open(settings: string, scene: Scene | undefined): void {
    this.field.value = settings;
    this.field.setCustomValidity("");
    get("counterfactual-ideas", HTMLElement).replaceChildren(...ideaButtons(this.field, scene === undefined ? [] : counterfactualIdeas(scene)));
    get("counterfactual-dialog", HTMLDialogElement).showModal();
  }

  // Of the button that opens the dialogue.
  nameButton(settings: string): void {
    get("counterfactual", HTMLButtonElement).textContent = settings === "" ? "Compare other settings…" : "Change the other settings…";
  }
}

function words(scene: Scene, number: number): string {
  const election: Election | undefined = scene.told.run.elections[number - 1];
  if (election === undefined) return "";
  if (election.decided_ns === null || election.winner === null) return `an election without a winner at ${seconds(election.started_ns)}`;
  return `${election.winner} elected at ${seconds(election.decided_ns)}`;
}

// Which elections vanish, move or appear, as `why --twin` lists them.
export function counterfactualList(scene: Scene, counterfactual: Scene, pairs: Pair[], why: Why, go: (time: number) => void): HTMLElement {
  const box = element("details", "pairs");
  box.open = true;
  const count = (change: Pair["change"]): number => pairs.filter((pair) => pair.change === change).length;
  const summary = `${count("same")} the same, ${count("moves")} moved, ${count("vanishes")} vanished, ${count("appears")} appeared`;
  const list = element("ul");
  for (const { change, here, there } of pairs.filter((pair) => pair.change !== "same").slice(0, LISTED_MAX)) {
    const [before, after] = [words(scene, here), words(counterfactual, there)];
    const item = element("li");
    const button = element("button", "jump");
    button.append(element("b", change, change), ` ${before}${before !== "" && after !== "" ? " → " : ""}${after}`);
    const run = here > 0 ? scene : counterfactual;
    const at = run.told.run.elections[(here > 0 ? here : there) - 1]?.started_ns ?? 0;
    button.addEventListener("click", () => go(at));
    item.append(button, there > 0 ? why.button(there, item, true) : why.button(here, item));
    list.append(item);
  }
  box.append(element("summary", "", `Elections in the counterfactual run: ${summary}`), list);
  return box;
}
