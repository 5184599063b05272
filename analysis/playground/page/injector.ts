// Turns the visitor's clicks on the cluster into faults in the scenario's text.
import { get } from "./controls";
import { instant } from "./edit";
import { type Editor, inWords } from "./editor";
import { type Ask, type Both, hasServices, IGNORE_STORE, type RunResult } from "./engine";
import { addFaults, endLinkFaults } from "./faults";
import { Menu } from "./menu";
import { messageOf, notify, showProblem } from "./notices";
import { seconds, withCode } from "./panels";
import type { Playback } from "./playback";
import type { Scene } from "./scene";
import { setValue } from "./settings";
import { Tree } from "./tree";

export class Injector {
  private injected: string | undefined; // the text with a new fault, until its run is shown
  private readonly menu = new Menu(
    get("menu", HTMLDialogElement),
    (entries, isOfService) => this.inject(entries, isOfService),
    (scene, ways) => this.restorer(scene, ways),
  );

  constructor(private readonly playback: Playback, private readonly editor: Editor, private readonly ask: () => Ask) {}

  // Opens the menu of the cluster, of a server, or of a link. The time stands still meanwhile.
  pick(scene: Scene, node?: number, peer?: number): void {
    const { player } = this.playback;
    player.pause();
    const last = scene.told.end_ns - scene.told.settle_ns;
    if (player.time >= last) this.menu.refuse(`No fault can begin after ${seconds(last)}, because then the run ends or the cluster recovers. Go back in time first.`);
    else if (node === undefined) this.menu.forCluster(scene);
    else if (peer === undefined) this.menu.forServer(scene, node, player.time);
    else this.menu.forLink(scene, node, peer);
  }

  // A click never leaves an error behind, not even in the counterfactual run. True: it has undone one.
  takeBack(ask: Ask, { main, counterfactual }: Both): boolean {
    const isCompared = this.playback.counterfactual !== undefined;
    const [error] = [...main.errors, ...(isCompared ? (counterfactual?.errors ?? []) : [])];
    if (ask.text !== this.injected || error === undefined) return false;
    this.injected = undefined;
    this.editor.undo();
    notify(withCode(`The fault was not added${isCompared ? ", because it must suit both runs" : ""}: ${inWords(error)}.`));
    return true;
  }

  // Call this before the playback gets the run. False: the text has a new fault, but the run lacks it.
  confirm(ask: Ask, run: RunResult): boolean {
    const before = this.playback.scene?.told.run;
    const isIgnored = ask.text === this.injected && before?.trace_hash === run.trace_hash && before.faults.length === run.faults.length;
    this.injected = undefined;
    return !isIgnored;
  }

  private inject(entries: string[], isOfService: boolean): void {
    const { text, variant } = this.ask();
    const { scene, player } = this.playback;
    const lacksStore = isOfService && scene !== undefined && !hasServices(scene.told); // only the counterfactual run has one
    const ignoring = lacksStore ? setValue(new Tree(text), [IGNORE_STORE], "true") : undefined;
    const at = instant(player.time, player.pace < 0.02);
    const faults = entries.map((entry) => `{at: ${at}, ${entry}}`);
    try {
      this.editor.add(addFaults(text, variant, faults), ignoring === undefined ? [] : [ignoring]);
      this.injected = this.editor.text;
    } catch (error) {
      showProblem(messageOf(error));
      return;
    }
    get("hint", HTMLElement).hidden = true;
    notify();
    this.playback.play();
  }

  private restorer(scene: Scene, ways: [string, string][]): (() => void) | undefined {
    const changes = endLinkFaults(this.ask(), scene, ways, this.playback.player.time);
    if (changes.length === 0) return undefined;
    return () => {
      this.editor.change(changes);
      this.playback.play();
    };
  }
}
