// Connects the parts of the page. The text of the scenario is the only truth: each action changes the
// text, and each change of the text runs the scenario again from the start.
import { counterfactualIdeas } from "./actions";
import { Client } from "./client";
import { connectKeys, connectTabs, get } from "./controls";
import { counterfactualList, ideaButtons } from "./counterfactual";
import { askOf, loadData, loadScenarios, type PageData, questionOf, textOf } from "./data";
import { Drafts } from "./drafts";
import { counterfactualError, counterfactualName, instant, runLabel } from "./edit";
import { Editor, inWords } from "./editor";
import { type Answer, type Ask, type Both, hasServices, IGNORE_STORE, type Pair, type Span } from "./engine";
import { addFaults, endLinkFaults, removeFaults } from "./faults";
import { hintFor, restingTime } from "./hint";
import { Lessons } from "./lessons";
import { limits } from "./limits";
import { Menu } from "./menu";
import { EventList, Messages, seconds, showFigures, Why, withCode } from "./panels";
import { picture, vectorPicture, type View } from "./picture";
import { Player } from "./player";
import { Scene } from "./scene";
import { cluster, remarks, situation, voting } from "./sentences";
import { setValue } from "./settings";
import { copyCommand, copyLink, save, unpackLink } from "./share";
import { button, Stage } from "./stage";
import { overrideList, Switch } from "./switch";
import { TimeBar } from "./timebar";
import { Tree } from "./tree";
import type { Pen } from "./vector";

declare const WORKER: string; // the worker's program, put in by the build

// The folders of the shipped scenarios.
const GROUPS = [["", "Examples"], ["pattern/", "Rules of thumb"], ["papers/", "From papers"], ["real/", "Next to real libraries"]] as const;
const SIZES = ["1", "2", "3", "4", "5", "6", "7", "9", "15", "25"];
const SEED_MAX = 2n ** 64n - 1n;

class Page {
  private readonly stale = new Set(["scenario-panel"]); // panels that do not show the present run yet
  private scene: Scene | undefined;
  private counterfactual: Scene | undefined; // the same run with other settings
  private sceneName = ""; // `runName` when the scene was made
  private pairs: Pair[] = []; // the elections of both
  private scenarios = new Map<string, string>();
  private sceneLabel = ""; // its caption beside a counterfactual run
  private wanted = 0; // counts the changes; only the run of the last one is shown
  private isBusy = false; // that run is not there yet
  private isFresh = false; // the next run is the first one of its scenario
  private opened = ""; // the text before the visitor's edits
  private injected: string | undefined; // the text with a new fault, until its run is shown
  private readonly drafts = new Drafts();
  private readonly own: PageData; // the scenario with which the page has opened

  private readonly situation = get("situation", HTMLElement);
  private readonly remarks = get("remarks", HTMLElement);
  private readonly votes = get("votes", HTMLElement);
  private readonly counterfactualVotes = get("counterfactual-votes", HTMLElement);
  private readonly problem = get("problem", HTMLElement);
  private readonly notice = get("notice", HTMLElement);
  private readonly hint = get("hint", HTMLElement);
  private readonly clock = get("clock", HTMLElement);
  private readonly playButton = get("play", HTMLButtonElement);
  private readonly seed = get("seed", HTMLInputElement);
  private readonly variant = get("variant", HTMLSelectElement);
  private readonly shipped = get("shipped", HTMLSelectElement);
  private readonly algorithms = new Switch(get("set-algorithm", HTMLSelectElement), "algorithm", (changes) => this.override(changes));
  private readonly sizes = new Switch(get("set-nodes", HTMLSelectElement), "cluster.nodes", (changes) => this.override(changes));
  private readonly still = window.matchMedia("(prefers-reduced-motion: reduce)");
  private readonly player = new Player(
    () => this.scene,
    (time, speed) => this.draw(time, speed),
  );
  private readonly menu = new Menu(
    get("menu", HTMLDialogElement),
    (entries, isOfService) => this.act(entries, isOfService),
    (scene, ways) => this.restorer(scene, ways),
  );
  private readonly stage = new Stage(
    (node, peer) => this.pick(this.scene, node, peer),
    () => this.player.ask(),
  );
  private readonly counterfactualStage = new Stage(
    (node, peer) => this.pick(this.counterfactual, node, peer),
    () => this.player.ask(),
  );
  private readonly timeBar = new TimeBar(get("time", HTMLInputElement), get("marks", HTMLElement), (time) => this.go(time));
  private readonly why: Why;
  private readonly eventList: EventList;
  private readonly messages: Messages;
  private readonly editor = new Editor(get("editor", HTMLElement), () => this.simulate(), "page");

  private readonly lessons = new Lessons(get("lessons", HTMLElement), {
    load: (text) => this.load({ name: "lesson", text }),
    go: (time) => this.go(time),
    play: (from, to) => {
      this.player.part = { from, to };
      this.player.go(this.still.matches ? to : from);
      this.startPlaying();
    },
  });

  constructor(private readonly client: Client, private data: PageData) {
    this.own = { ...data };
    this.why = new Why(client, {
      go: (time) => this.go(time),
      showElection: (election, inCounterfactual) => this.showElection(election, inCounterfactual),
      showMessages: (election, inCounterfactual) => this.showMessages(election, inCounterfactual),
    });
    this.eventList = new EventList(get("events", HTMLElement), this.why, (time) => this.go(time));
    this.messages = new Messages(get("messages", HTMLElement), client);
  }

  async start(isLinkDamaged: boolean): Promise<void> {
    get("stage", HTMLElement).append(this.stage.element, this.counterfactualStage.element);
    this.counterfactualStage.element.hidden = true;
    this.connect();
    this.open();
    this.offerDraft(this.drafts.all.length - 1);
    if (isLinkDamaged) this.notify("This link is incomplete or damaged, so the page shows its own scenario instead. Ask for the whole link.");
    this.scenarios = await loadScenarios();
    for (const [folder, label] of GROUPS) {
      const group = document.createElement("optgroup");
      group.label = label;
      const names = [...this.scenarios.keys()].filter((name) => name.replace(/[^/]*$/, "") === folder);
      group.append(...names.map((name) => new Option(name, name)));
      this.shipped.append(group);
    }
    this.sizes.values = SIZES;
    this.algorithms.values = (await this.client.schema()).properties?.["algorithm"]?.enum?.map(String) ?? [];
    this.showChoices();
  }

  private override(changes: [string, string][]): void {
    this.data.changes = changes;
    this.showChoices();
    this.simulate();
  }

  private showChoices(): void {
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

  // Another scenario. `draft` is its number, if it is one.
  private load(data: Partial<PageData>, draft?: number): void {
    const left = this.drafts.present;
    this.drafts.present = draft;
    this.data = { name: "", text: "", seed: "", variant: "", changes: [], files: [], twin: "", ...data };
    this.open();
    this.notify();
    if (left !== undefined && draft === undefined) this.offerDraft(left);
  }

  private offerDraft(index: number): void {
    const draft = this.drafts.all[index];
    if (draft !== undefined) this.notify("Your edited scenario is kept under “Your edits” in the list of scenarios. ", button("Return to it", () => this.load(draft, index)));
  }

  private notify(...parts: (string | HTMLElement)[]): void {
    this.notice.replaceChildren(...parts, " ", button("Close", () => this.notify()));
    this.notice.hidden = parts.length === 0;
  }

  private startPlaying(): void {
    if (!this.still.matches) this.player.play();
  }

  private open(): void {
    this.hint.hidden = this.data.name === "lesson";
    this.seed.value = this.data.seed;
    this.rewind();
    this.showChoices();
    this.editor.text = this.data.text;
    this.opened = this.editor.text;
    this.simulate();
  }

  private rewind(): void {
    this.isFresh = true;
    this.player.time = 0;
    this.player.part = undefined;
  }

  // The run before has played on meanwhile, so the time begins again. A run without faults would be over
  // in a few seconds. So it waits for the visitor when it has a leader.
  private begin(scene: Scene): void {
    this.isFresh = false;
    const { from } = this.data;
    delete this.data.from; // it is a time of this run only
    const rest = this.hint.hidden || from !== undefined ? undefined : restingTime(scene);
    this.player.rest = rest;
    this.player.go(from ?? (this.still.matches ? rest ?? 0 : 0));
    this.startPlaying();
  }

  private showHint(scene: Scene): void {
    const calm = (): void => {
      this.rewind();
      this.editor.change(removeFaults(this.ask) ?? []);
    };
    this.hint.replaceChildren(...hintFor(scene, removeFaults(this.ask) === undefined ? undefined : calm));
  }

  // ---- The run -------------------------------------------------------------------------------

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

  // Runs the scenario again. This cancels a run that is under way.
  private simulate(): void {
    if (this.drafts.present !== undefined || this.editor.text !== this.opened) {
      this.drafts.keep(this.edited);
      this.showChoices();
    }
    this.showBusy(true);
    void this.run(++this.wanted);
  }

  // Meanwhile, the picture is that of another run. So it stands still, and offers no fault and no command.
  private showBusy(isBusy: boolean): void {
    this.isBusy = this.player.isHeld = get("copy", HTMLButtonElement).disabled = isBusy;
    get("busy", HTMLElement).hidden = !isBusy;
    document.body.classList.toggle("busy", isBusy);
    this.player.ask();
  }

  private async run(number: number): Promise<void> {
    await Promise.resolve(); // all changes of this moment count as one
    if (number !== this.wanted) return;
    const question = questionOf(this.edited);
    try {
      const both = await this.client.simulate(question);
      if (number === this.wanted && !this.takeBackFault(question.ask, both) && this.show(question.ask, both)) {
        this.sceneName = this.runName;
        this.client.shown = question;
      }
    } catch (error) {
      if (number === this.wanted) this.fail(error instanceof Error ? error.message : String(error));
    }
    if (number === this.wanted) this.showBusy(false);
  }

  // A click never leaves an error behind, not even in the counterfactual run. True: it has undone one.
  private takeBackFault(ask: Ask, { main, counterfactual }: Both): boolean {
    const isCompared = this.counterfactual !== undefined;
    const [error] = [...main.errors, ...(isCompared ? (counterfactual?.errors ?? []) : [])];
    if (ask.text !== this.injected || error === undefined) return false;
    this.injected = undefined;
    this.editor.undo();
    this.notify(withCode(`The fault was not added${isCompared ? ", because it must suit both runs" : ""}: ${inWords(error)}.`));
    return true;
  }

  // While the visitor types, the last valid run stays. Under another name it would be a wrong result.
  private fail(problem: string): void {
    delete document.body.dataset["traceHash"];
    const sentence = /[.?]$/.test(problem) ? problem : `${problem}.`;
    if (this.scene !== undefined && !this.isFresh && this.sceneName === this.runName) {
      this.say(`${sentence} The view shows the last valid scenario.`);
      return;
    }
    this.say(sentence);
    this.scene = undefined;
    this.player.pause();
    this.showCounterfactual(undefined);
    // The variant can be the cause, so the visitor must be able to leave it.
    if (this.isFresh) this.showVariants(this.data.variant === "" ? [] : [this.data.variant]);
    document.body.classList.add("without-run");
    document.title = "Conclave";
    get("title", HTMLElement).textContent = this.data.name;
    get("algorithm", HTMLElement).textContent = "no run";
    for (const panel of ["events", "figures"]) get(panel, HTMLElement).replaceChildren();
  }

  private showCounterfactual(answer: Answer | undefined): void {
    const told = answer?.told;
    this.counterfactual = answer === undefined || told === undefined ? undefined : new Scene({ ...answer, told });
    this.counterfactualStage.element.hidden = this.counterfactual === undefined;
    if (this.counterfactual !== undefined) this.counterfactualStage.show(this.counterfactual);
    const [error] = answer?.errors ?? [];
    if (error !== undefined) this.say(`The counterfactual run with ${counterfactualName(this.data.twin)}: ${inWords(error)}`);
    get("counterfactual", HTMLButtonElement).textContent = this.data.twin === "" ? "Compare other settings…" : "Change the other settings…";
  }

  // False: the scenario has an error.
  private show(ask: Ask, { main: answer, counterfactual, pairs }: Both): boolean {
    this.showButtons();
    this.editor.show(answer.errors, answer.told?.warnings ?? "");
    const [error] = answer.errors;
    const { told } = answer;
    if (told === undefined) {
      this.fail(error === undefined ? "The scenario is wrong" : `${error.line > 0 ? `Line ${error.line}: ` : ""}${inWords(error)}`);
      return false;
    }
    document.body.classList.remove("without-run");
    this.pairs = pairs;
    const scene = new Scene({ ...answer, told });
    const before = this.scene?.told.run;
    const isIgnored = ask.text === this.injected && before?.trace_hash === told.run.trace_hash && before.faults.length === told.run.faults.length;
    this.injected = undefined;
    this.scene = scene;
    this.sceneLabel = runLabel(ask.variant, ask.changes);
    document.body.dataset["traceHash"] = told.run.trace_hash;
    document.title = `${told.title} – Conclave`;
    get("title", HTMLElement).textContent = told.title;
    get("algorithm", HTMLElement).textContent = cluster(scene);
    this.seed.placeholder = told.run.seed;
    for (const place of document.querySelectorAll<HTMLElement>("[data-word]"))
      place.textContent = place.dataset["word"] === "leader" ? told.words.leader : told.words.follower;
    this.showVariants(told.variants);
    this.say(
      isIgnored
        ? "The new fault is not in this run: the run ends before it, or `draw` or a setting replaces the list of faults."
        : limits(told, counterfactual?.told),
    );
    this.stage.show(scene);
    this.showCounterfactual(counterfactual);
    this.timeBar.show(scene);
    this.showKeys(scene);
    this.showHint(scene);
    this.player.rest = undefined;
    if (this.isFresh) this.begin(scene);
    this.lessons.show(scene, ask);
    for (const panel of ["events", "figures"]) this.stale.add(panel);
    this.showPanels();
    this.player.go(this.player.time);
    return true;
  }

  // The legends leave out what this run cannot show.
  private showKeys(scene: Scene): void {
    const length = (spans: Span[]): number => spans.reduce((sum, one) => sum + Math.min(one.end_ns, scene.end) - Math.min(one.begin_ns, scene.end), 0);
    get("vote-key", HTMLElement).hidden = !scene.hasVotes && this.counterfactual?.hasVotes !== true;
    get("split-key", HTMLElement).hidden = scene.told.overlaps.length === 0;
    get("rivalry-key", HTMLElement).hidden = length(scene.rivalries) <= length(scene.told.overlaps);
  }

  // Builds the open panel only; the others wait until somebody opens them.
  private showPanels(): void {
    const { scene } = this;
    if (scene === undefined) return;
    const isDue = (panel: string): boolean => !get(panel, HTMLElement).hidden && this.stale.delete(panel);
    if (isDue("events")) this.eventList.show(scene, this.counterfactual === undefined ? [] : [counterfactualList(scene, this.counterfactual, this.pairs, this.why, (time) => this.go(time))]);
    if (isDue("scenario-panel")) void this.client.schema().then((schema) => this.editor.useSchema(schema));
    if (isDue("figures")) showFigures(get("figures", HTMLElement), scene);
  }

  private say(problem: string): void {
    this.problem.replaceChildren(withCode(problem));
    this.problem.hidden = problem === "";
  }

  private showVariants(names: string[]): void {
    this.variant.replaceChildren(new Option("as written", ""), ...names.map((name) => new Option(name, name)));
    this.variant.value = this.data.variant;
    get("variants", HTMLElement).hidden = names.length === 0 || this.data.isStored === true;
  }

  // ---- The picture ---------------------------------------------------------------------------

  private draw(time: number, speed: number): void {
    const { scene } = this;
    if (scene === undefined) return;
    // A caption of another height arranges its stage anew, which clears the canvas. So the captions come first.
    this.stage.caption(this.counterfactual === undefined ? "" : this.sceneLabel, scene, time);
    if (this.counterfactual !== undefined) this.counterfactualStage.caption(counterfactualName(this.data.twin), this.counterfactual, time);
    const ballot = this.stage.draw(time, speed, this.still.matches);
    this.votes.textContent = voting(scene, ballot);
    this.counterfactualVotes.hidden = this.counterfactual === undefined;
    if (this.counterfactual !== undefined) this.counterfactualVotes.textContent = voting(this.counterfactual, this.counterfactualStage.draw(time, speed, this.still.matches));
    this.situation.hidden = this.remarks.hidden = this.counterfactual !== undefined;
    this.timeBar.move(time);
    this.eventList.move(time);
    this.lessons.move(time);
    this.messages.move(time, scene, this.counterfactual);
    this.clock.textContent = seconds(time, speed < 0.1 ? 4 : 2);
    const factor = speed >= 1 ? `${Math.round(speed)} × real time` : `slow motion 1 : ${Math.round(1 / speed)}`;
    get("pace", HTMLElement).textContent = this.player.playing ? factor : "";
    this.playButton.textContent = this.player.playing ? "❚❚ Pause" : "▶ Play";
    this.showSituation(scene, time);
  }

  private showSituation(scene: Scene, time: number): void {
    const words = situation(scene, time);
    if (this.situation.textContent !== words) this.situation.textContent = words;
    this.remarks.textContent = remarks(scene, time);
    this.situation.classList.toggle("vacant", scene.leaderAt(time) === undefined);
    this.situation.classList.toggle("split", scene.splitAt(time).length > 1);
  }

  private showElection(number: number, inCounterfactual: boolean): void {
    const election = (inCounterfactual ? this.counterfactual : this.scene)?.told.run.elections[number - 1];
    if (election === undefined) return;
    this.go(election.decided_ns ?? election.started_ns);
    window.scrollTo(0, 0); // on a phone, the list of events is far below the cluster
  }

  private showMessages(number: number, inCounterfactual: boolean): void {
    const election = (inCounterfactual ? this.counterfactual : this.scene)?.told.run.elections[number - 1];
    if (election === undefined) return;
    this.messages.chooseElection(inCounterfactual);
    document.querySelector<HTMLButtonElement>("[role=tab][aria-controls=messages]")?.click();
    this.go(election.started_ns);
    get("messages", HTMLElement).scrollIntoView({ block: "nearest" });
  }

  private go(time: number): void {
    this.player.pause();
    this.player.go(time);
  }

  // ---- Actions -------------------------------------------------------------------------------

  // Opens the menu of the cluster, of a server, or of a link. The time stands still meanwhile.
  private pick(scene: Scene | undefined, node?: number, peer?: number): void {
    if (scene === undefined || this.isBusy) return;
    this.player.pause();
    const last = scene.told.end_ns - scene.told.settle_ns;
    if (this.player.time >= last) this.menu.refuse(`No fault can begin after ${seconds(last)}, because then the run ends or the cluster recovers. Go back in time first.`);
    else if (node === undefined) this.menu.forCluster(scene);
    else if (peer === undefined) this.menu.forServer(scene, node, this.player.time);
    else this.menu.forLink(scene, node, peer);
  }

  private askForCounterfactual(): void {
    const { scene } = this;
    const field = get("counterfactual-changes", HTMLTextAreaElement);
    field.value = this.data.twin;
    field.setCustomValidity("");
    get("counterfactual-ideas", HTMLElement).replaceChildren(...ideaButtons(field, scene === undefined ? [] : counterfactualIdeas(scene)));
    get("counterfactual-dialog", HTMLDialogElement).showModal();
  }

  private useCounterfactual(change: string): void {
    this.data.twin = change.trim();
    this.simulate();
  }

  private act(entries: string[], isOfService: boolean): void {
    const { text } = this.editor;
    const lacksStore = isOfService && this.scene !== undefined && !hasServices(this.scene.told); // only the counterfactual run has one
    const ignoring = lacksStore ? setValue(new Tree(text), [IGNORE_STORE], "true") : undefined;
    const at = instant(this.player.time, this.player.pace < 0.02);
    try {
      this.editor.add(
        addFaults(
          text,
          this.data.variant,
          entries.map((entry) => `{at: ${at}, ${entry}}`),
        ),
        ignoring === undefined ? [] : [ignoring],
      );
      this.injected = this.editor.text;
    } catch (error) {
      this.say(error instanceof Error ? error.message : String(error));
      return;
    }
    this.hint.hidden = true;
    this.notify();
    this.startPlaying();
  }

  private restorer(scene: Scene, ways: [string, string][]): (() => void) | undefined {
    const changes = endLinkFaults(this.ask, scene, ways, this.player.time);
    if (changes.length === 0) return undefined;
    return () => {
      this.editor.change(changes);
      this.startPlaying();
    };
  }

  private useSeed(seed: string): void {
    const isValid = /^\d*$/.test(seed) && BigInt(seed) <= SEED_MAX;
    if (isValid) this.data.seed = seed;
    this.seed.value = this.data.seed;
    if (isValid) this.simulate();
    else this.say(`\`${seed}\` is not a seed. Write a whole number from 0 to ${SEED_MAX}. The run keeps its seed.`);
  }

  private showButtons(): void {
    get("undo", HTMLButtonElement).disabled = !this.editor.canUndo;
    get("redo", HTMLButtonElement).disabled = !this.editor.canRedo;
  }

  private async savePicture(isVector: boolean): Promise<void> {
    const { scene } = this;
    if (scene === undefined) return;
    const { time, pace } = this.player;
    const stages = [this.stage, this.counterfactualStage].map((stage) =>
      ({ element: stage.element, paint: (pen: Pen) => { stage.paint(pen, time, pace, this.still.matches); } }));
    const view: View = { area: get("stage", HTMLElement), title: scene.told.title, below: `${seconds(time)}: ${situation(scene, time)}. ${remarks(scene, time)}`, stages };
    const name = `${scene.told.run.trace_hash}-${seconds(time).replace(" ", "")}`;
    if (isVector) {
      save(`${name}.svg`, "image/svg+xml", vectorPicture(view));
      return;
    }
    const image = await picture(view);
    if (image !== null) save(`${name}.png`, "image/png", image);
  }

  private copyCommand(): void {
    // After an error, the picture shows another run.
    const told = document.body.dataset["traceHash"] === undefined ? undefined : this.scene?.told;
    void copyCommand(this.ask, told, this.scenarios.get(this.data.name));
  }

  // ---- Controls ------------------------------------------------------------------------------

  private on(id: string, act: () => void): void {
    get(id, HTMLButtonElement).addEventListener("click", act);
  }

  private connect(): void {
    const { player } = this;
    this.on("play", () => (player.playing ? player.pause() : player.play()));
    this.on("back", () => this.go(this.scene?.eventBefore(player.time) ?? 0));
    this.on("step", () => this.go(this.scene?.nextEvent(player.time) ?? 0));
    this.on("election", () => this.go(this.scene?.nextElection(player.time) ?? 0));
    this.on("undo", () => this.editor.undo());
    this.on("redo", () => this.editor.redo());
    this.on("more", () => {
      const more = get("more", HTMLButtonElement);
      more.setAttribute("aria-expanded", String(more.getAttribute("aria-expanded") !== "true"));
    });
    this.on("cluster", () => this.pick(this.scene));
    this.on("counterfactual", () => this.askForCounterfactual());
    const settings = get("counterfactual-changes", HTMLTextAreaElement);
    this.on("counterfactual-show", () => settings.setCustomValidity(counterfactualError(settings.value)));
    settings.addEventListener("input", () => settings.setCustomValidity(""));
    get("counterfactual-form", HTMLFormElement).addEventListener("submit", (event) =>
      this.useCounterfactual(event.submitter?.id === "counterfactual-remove" ? "" : settings.value),
    );
    this.on("copy", () => this.copyCommand());
    this.on("link", () => void copyLink(this.edited));
    this.on("picture", () => void this.savePicture(false));
    this.on("vector", () => void this.savePicture(true));
    this.on("show-licences", () => get("licences", HTMLDialogElement).showModal());
    this.on("save", () => save(`${this.data.name.replace(/.*\/|\.yaml$/g, "")}.yaml`, "application/yaml", this.editor.text));
    this.on("dice", () => this.useSeed(String(1 + Math.floor(Math.random() * 99999))));
    this.seed.addEventListener("change", () => this.useSeed(this.seed.value.trim()));
    this.variant.addEventListener("change", () => {
      this.data.variant = this.variant.value;
      this.simulate();
    });
    this.shipped.addEventListener("change", () => {
      const name = this.shipped.value;
      const draft = Number(/^#(\d+)$/.exec(name)?.[1]);
      if (draft in this.drafts.all) this.load({ ...this.drafts.all[draft] }, draft);
      else this.load(name === "" ? this.own : { name, text: this.scenarios.get(name) ?? "" });
    });
    const speed = get("speed", HTMLSelectElement);
    speed.addEventListener("change", () => { player.speed = Number(speed.value); });
    window.addEventListener("hashchange", () => location.reload()); // somebody pasted another link
    this.messages.onChoice(() => player.ask());
    connectTabs(() => {
      this.showPanels();
      this.editor.refresh();
      player.ask();
    });
    connectKeys();
    new ResizeObserver(() => {
      this.stage.arrange();
      this.counterfactualStage.arrange();
      player.ask();
    }).observe(this.stage.element);
    window.matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
      this.stage.readColours();
      this.counterfactualStage.readColours();
      player.ask();
    });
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
  problem.textContent = `This browser cannot run the simulator: ${error instanceof Error ? error.message : String(error)}`;
});
