// Connects the parts of the page. The text of the scenario is the only truth: each action changes the
// text, and each change of the text runs the scenario again from the start.
import { Choices } from "./choices";
import { Client } from "./client";
import { connectKeys, connectMore, get, onClick } from "./controls";
import { CounterfactualDialog } from "./counterfactual";
import { askOf, loadData, type PageData, questionOf, textOf } from "./data";
import { counterfactualName, runLabel } from "./edit";
import { Editor, inWords } from "./editor";
import type { Answer, Ask, Both } from "./engine";
import { removeFaults } from "./faults";
import { hintFor, restingTime } from "./hint";
import { Injector } from "./injector";
import { Lessons } from "./lessons";
import { limits } from "./limits";
import { messageOf, notify, showProblem } from "./notices";
import { Playback } from "./playback";
import { Scene } from "./scene";
import { cluster } from "./sentences";
import { copyCommand, copyLink, save, unpackLink } from "./share";
import { Tabs } from "./tabs";

declare const WORKER: string; // the worker's program, put in by the build

const FAULT_IGNORED = "The new fault is not in this run: the run ends before it, or `draw` or a setting replaces the list of faults.";

function sceneOf(answer: Answer | undefined): Scene | undefined {
  return answer?.told === undefined ? undefined : new Scene({ ...answer, told: answer.told });
}

function showHeading(scene: Scene): void {
  const { title, words } = scene.told;
  document.title = `${title} – Conclave`;
  get("title", HTMLElement).textContent = title;
  get("algorithm", HTMLElement).textContent = cluster(scene);
  for (const place of document.querySelectorAll<HTMLElement>("[data-word]"))
    place.textContent = place.dataset["word"] === "leader" ? words.leader : words.follower;
}

class Page {
  private sceneName = ""; // `runName` when the scene was made
  private wanted = 0; // counts the changes; only the run of the last one is shown
  private isBusy = false; // that run is not there yet
  private isFresh = false; // the next run is the first one of its scenario
  private opened = ""; // the text before the visitor's edits

  private readonly hint = get("hint", HTMLElement);
  private readonly editor = new Editor(get("editor", HTMLElement), () => this.simulate(), "page");
  private readonly playback: Playback = new Playback({
    pick: (scene, node, peer) => {
      if (scene !== undefined && !this.isBusy) this.injector.pick(scene, node, peer);
    },
    move: (time, scene) => {
      this.tabs.move(time, scene);
      this.lessons.move(time);
    },
    counterfactualName: () => counterfactualName(this.data.twin),
  });
  private readonly injector = new Injector(this.playback, this.editor, () => this.ask);
  private readonly lessons = new Lessons(get("lessons", HTMLElement), {
    load: (text) => this.choices.load({ name: "lesson", text }),
    go: (time) => this.playback.go(time),
    play: (from, to) => this.playback.playPart(from, to),
  });
  private readonly counterfactualDialog = new CounterfactualDialog((settings) => {
    this.data.twin = settings;
    this.simulate();
  });
  private readonly choices: Choices;
  private readonly tabs: Tabs;

  constructor(private readonly client: Client, data: PageData) {
    this.choices = new Choices(data, { open: () => this.open(), change: () => this.simulate() });
    this.tabs = new Tabs(client, this.playback, this.editor);
  }

  async start(isLinkDamaged: boolean): Promise<void> {
    this.connect();
    this.choices.start();
    if (isLinkDamaged) notify("This link is incomplete or damaged, so the page shows its own scenario instead. Ask for the whole link.");
    await this.choices.fillLists(this.client);
  }

  private connect(): void {
    onClick("undo", () => this.editor.undo());
    onClick("redo", () => this.editor.redo());
    onClick("counterfactual", () => this.counterfactualDialog.open(this.data.twin, this.playback.scene));
    onClick("copy", () => this.copyCommand());
    onClick("link", () => void copyLink(this.edited));
    onClick("save", () => save(`${this.data.name.replace(/.*\/|\.yaml$/g, "")}.yaml`, "application/yaml", this.editor.text));
    onClick("show-licences", () => get("licences", HTMLDialogElement).showModal());
    window.addEventListener("hashchange", () => location.reload()); // somebody pasted another link
    connectMore();
    connectKeys();
  }

  private copyCommand(): void {
    // After an error, the picture shows another run.
    const told = document.body.dataset["traceHash"] === undefined ? undefined : this.playback.scene?.told;
    void copyCommand(this.ask, told, this.choices.shippedText);
  }

  // ---- The scenario --------------------------------------------------------------------------

  private get data(): PageData {
    return this.choices.data;
  }

  private get edited(): PageData {
    return { ...this.data, text: this.editor.text };
  }

  private get ask(): Ask {
    return askOf(this.edited);
  }

  // What the page says about a run, apart from its text.
  private get runName(): string {
    const { name, variant, changes, seed, twin } = this.data;
    return JSON.stringify([name, variant, changes, seed, twin]);
  }

  private open(): void {
    this.hint.hidden = this.data.name === "lesson";
    this.rewind();
    this.editor.text = this.data.text;
    this.opened = this.editor.text;
    this.simulate();
  }

  private rewind(): void {
    this.isFresh = true;
    this.playback.player.time = 0;
    this.playback.player.part = undefined;
  }

  // ---- The run -------------------------------------------------------------------------------

  // Runs the scenario again. This cancels a run that is under way.
  private simulate(): void {
    this.choices.keepDraft(this.edited, this.editor.text !== this.opened);
    this.showBusy(true);
    void this.run(++this.wanted);
  }

  // Meanwhile, the picture is that of another run. So it stands still, and offers no fault and no command.
  private showBusy(isBusy: boolean): void {
    const { player } = this.playback;
    this.isBusy = player.isHeld = get("copy", HTMLButtonElement).disabled = isBusy;
    get("busy", HTMLElement).hidden = !isBusy;
    document.body.classList.toggle("busy", isBusy);
    player.ask();
  }

  private async run(number: number): Promise<void> {
    await Promise.resolve(); // all changes of this moment count as one
    if (number !== this.wanted) return;
    const question = questionOf(this.edited);
    try {
      const both = await this.client.simulate(question);
      if (number === this.wanted && !this.injector.takeBack(question.ask, both) && this.show(question.ask, both)) {
        this.sceneName = this.runName;
        this.client.shown = question;
      }
    } catch (error) {
      if (number === this.wanted) this.fail(messageOf(error));
    }
    if (number === this.wanted) this.showBusy(false);
  }

  // While the visitor types, the last valid run stays. Under another name it would be a wrong result.
  private fail(problem: string): void {
    delete document.body.dataset["traceHash"];
    const sentence = /[.?]$/.test(problem) ? problem : `${problem}.`;
    if (this.playback.scene !== undefined && !this.isFresh && this.sceneName === this.runName) {
      showProblem(`${sentence} The view shows the last valid scenario.`);
      return;
    }
    showProblem(sentence);
    this.playback.clear();
    this.counterfactualDialog.nameButton(this.data.twin);
    // The variant can be the cause, so the visitor must be able to leave it.
    if (this.isFresh) this.choices.showVariants(this.data.variant === "" ? [] : [this.data.variant]);
    document.body.classList.add("without-run");
    document.title = "Conclave";
    get("title", HTMLElement).textContent = this.data.name;
    get("algorithm", HTMLElement).textContent = "no run";
    this.tabs.clear();
  }

  // False: the scenario has an error.
  private show(ask: Ask, { main, counterfactual, pairs }: Both): boolean {
    get("undo", HTMLButtonElement).disabled = !this.editor.canUndo;
    get("redo", HTMLButtonElement).disabled = !this.editor.canRedo;
    this.editor.show(main.errors, main.told?.warnings ?? "");
    const scene = sceneOf(main);
    if (scene === undefined) {
      const [error] = main.errors;
      this.fail(error === undefined ? "The scenario is wrong" : `${error.line > 0 ? `Line ${error.line}: ` : ""}${inWords(error)}`);
      return false;
    }
    const { told } = scene;
    const { player } = this.playback;
    document.body.classList.remove("without-run");
    document.body.dataset["traceHash"] = told.run.trace_hash;
    showHeading(scene);
    this.choices.showSeed(told.run.seed);
    this.choices.showVariants(told.variants);
    showProblem(this.injector.confirm(ask, told.run) ? limits(told, counterfactual?.told) : FAULT_IGNORED);
    const [error] = counterfactual?.errors ?? [];
    if (error !== undefined) showProblem(`The counterfactual run with ${counterfactualName(this.data.twin)}: ${inWords(error)}`);
    this.counterfactualDialog.nameButton(this.data.twin);
    this.playback.show(scene, runLabel(ask.variant, ask.changes), sceneOf(counterfactual));
    this.showHint(scene);
    player.rest = undefined;
    if (this.isFresh) this.begin(scene);
    this.lessons.show(scene, ask);
    this.tabs.show(pairs);
    player.go(player.time);
    return true;
  }

  private showHint(scene: Scene): void {
    const calm = (): void => {
      this.rewind();
      this.editor.change(removeFaults(this.ask) ?? []);
    };
    this.hint.replaceChildren(...hintFor(scene, removeFaults(this.ask) === undefined ? undefined : calm));
  }

  // The run before has played on meanwhile, so the time begins again. A run without faults would be over
  // in a few seconds. So it waits for the visitor when it has a leader.
  private begin(scene: Scene): void {
    this.isFresh = false;
    const { from } = this.data;
    delete this.data.from; // it is a time of this run only
    const { player, isStill } = this.playback;
    const rest = this.hint.hidden || from !== undefined ? undefined : restingTime(scene);
    player.rest = rest;
    player.go(from ?? (isStill ? rest ?? 0 : 0));
    this.playback.play();
  }
}

// The engine starts, and runs the scenario, while the browser builds the page.
async function start(): Promise<void> {
  const client = new Client(WORKER, textOf("engine"));
  const fragment = location.hash.slice(1);
  const linked = fragment === "" ? undefined : await unpackLink(fragment);
  const data = await client.prepare(linked ?? (await loadData()));
  await client.awake;
  await new Page(client, data).start(fragment !== "" && linked === undefined);
}

start().catch((error: unknown) => {
  const problem = get("problem", HTMLElement);
  get("busy", HTMLElement).hidden = true;
  problem.hidden = false;
  problem.textContent = `This browser cannot run the simulator: ${messageOf(error)}`;
});
