// Keeps the panels behind the tabs in step with the run and its time.
import type { Client } from "./client";
import { connectTabs, get } from "./controls";
import { counterfactualList } from "./counterfactual";
import type { Editor } from "./editor";
import type { Election, Pair } from "./engine";
import { EventList, Messages, showFigures, Why } from "./panels";
import type { Playback } from "./playback";
import type { Scene } from "./scene";

const PANELS_OF_RUN = ["events", "figures"];

export class Tabs {
  private readonly stale = new Set(["scenario-panel"]); // panels that do not show the present run yet
  private pairs: Pair[] = []; // the elections of the run and of its counterfactual run
  private readonly why: Why;
  private readonly eventList: EventList;
  private readonly messages: Messages;

  constructor(private readonly client: Client, private readonly playback: Playback, private readonly editor: Editor) {
    this.why = new Why(client, {
      go: (time) => playback.go(time),
      showElection: (election, inCounterfactual) => this.showElection(election, inCounterfactual),
      showMessages: (election, inCounterfactual) => this.showMessages(election, inCounterfactual),
    });
    this.eventList = new EventList(get("events", HTMLElement), this.why, (time) => playback.go(time));
    this.messages = new Messages(get("messages", HTMLElement), client);
    this.messages.onChoice(() => playback.player.ask());
    connectTabs(() => {
      this.buildOpenPanel();
      editor.refresh();
      playback.player.ask();
    });
  }

  // The playback has a new run.
  show(pairs: Pair[]): void {
    this.pairs = pairs;
    for (const panel of PANELS_OF_RUN) this.stale.add(panel);
    this.buildOpenPanel();
  }

  clear(): void {
    for (const panel of PANELS_OF_RUN) get(panel, HTMLElement).replaceChildren();
  }

  move(time: number, scene: Scene): void {
    this.eventList.move(time);
    this.messages.move(time, scene, this.playback.counterfactual);
  }

  // The others wait until somebody opens them.
  private buildOpenPanel(): void {
    const { scene, counterfactual } = this.playback;
    if (scene === undefined) return;
    const isDue = (panel: string): boolean => !get(panel, HTMLElement).hidden && this.stale.delete(panel);
    const go = (time: number): void => this.playback.go(time);
    if (isDue("events")) this.eventList.show(scene, counterfactual === undefined ? [] : [counterfactualList(scene, counterfactual, this.pairs, this.why, go)]);
    if (isDue("scenario-panel")) void this.client.schema().then((schema) => this.editor.useSchema(schema));
    if (isDue("figures")) showFigures(get("figures", HTMLElement), scene);
  }

  private election(number: number, inCounterfactual: boolean): Election | undefined {
    return (inCounterfactual ? this.playback.counterfactual : this.playback.scene)?.told.run.elections[number - 1];
  }

  private showElection(number: number, inCounterfactual: boolean): void {
    const election = this.election(number, inCounterfactual);
    if (election === undefined) return;
    this.playback.go(election.decided_ns ?? election.started_ns);
    window.scrollTo(0, 0); // on a phone, the list of events is far below the cluster
  }

  private showMessages(number: number, inCounterfactual: boolean): void {
    const election = this.election(number, inCounterfactual);
    if (election === undefined) return;
    this.messages.chooseElection(inCounterfactual);
    document.querySelector<HTMLButtonElement>("[role=tab][aria-controls=messages]")?.click();
    this.playback.go(election.started_ns);
    get("messages", HTMLElement).scrollIntoView({ block: "nearest" });
  }
}
