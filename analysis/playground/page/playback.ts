// Plays a run beside its counterfactual run: their stages, the sentences below them, and the controls of the time.
import { get, onClick } from "./controls";
import type { Span } from "./engine";
import { seconds } from "./panels";
import { picture, vectorPicture, type View } from "./picture";
import { Player } from "./player";
import type { Scene } from "./scene";
import { remarks, situation, voting } from "./sentences";
import { save } from "./share";
import { Stage } from "./stage";
import { TimeBar } from "./timebar";
import type { Pen } from "./vector";

interface Listener {
  pick(scene: Scene | undefined, node?: number, peer?: number): void; // a click on the cluster, a server or a link
  move(time: number, scene: Scene): void; // for each frame
  counterfactualName(): string;
}

export class Playback {
  scene: Scene | undefined;
  counterfactual: Scene | undefined; // the same run with other settings
  readonly player = new Player(() => this.scene, (time, speed) => this.draw(time, speed));
  private label = ""; // the scene's caption beside a counterfactual run

  private readonly situation = get("situation", HTMLElement);
  private readonly remarks = get("remarks", HTMLElement);
  private readonly votes = get("votes", HTMLElement);
  private readonly counterfactualVotes = get("counterfactual-votes", HTMLElement);
  private readonly clock = get("clock", HTMLElement);
  private readonly playButton = get("play", HTMLButtonElement);
  private readonly reducedMotion = window.matchMedia("(prefers-reduced-motion: reduce)");
  private readonly stage = new Stage((node, peer) => this.listener.pick(this.scene, node, peer), () => this.player.ask());
  private readonly counterfactualStage = new Stage((node, peer) => this.listener.pick(this.counterfactual, node, peer), () => this.player.ask());
  private readonly timeBar = new TimeBar(get("time", HTMLInputElement), get("marks", HTMLElement), (time) => this.go(time));

  constructor(private readonly listener: Listener) {
    get("stage", HTMLElement).append(this.stage.element, this.counterfactualStage.element);
    this.counterfactualStage.element.hidden = true;
    this.connect();
  }

  // Whether the visitor's browser asks for no animation.
  get isStill(): boolean {
    return this.reducedMotion.matches;
  }

  show(scene: Scene, label: string, counterfactual: Scene | undefined): void {
    this.scene = scene;
    this.label = label;
    this.stage.show(scene);
    this.showCounterfactual(counterfactual);
    this.timeBar.show(scene);
    this.showKeys(scene);
  }

  clear(): void {
    this.scene = undefined;
    this.player.pause();
    this.showCounterfactual(undefined);
  }

  go(time: number): void {
    this.player.pause();
    this.player.go(time);
  }

  play(): void {
    if (!this.isStill) this.player.play();
  }

  playPart(from: number, to: number): void {
    this.player.part = { from, to };
    this.player.go(this.isStill ? to : from);
    this.play();
  }

  private showCounterfactual(counterfactual: Scene | undefined): void {
    this.counterfactual = counterfactual;
    this.counterfactualStage.element.hidden = counterfactual === undefined;
    if (counterfactual !== undefined) this.counterfactualStage.show(counterfactual);
  }

  // The legends leave out what this run cannot show.
  private showKeys(scene: Scene): void {
    const length = (spans: Span[]): number => spans.reduce((sum, one) => sum + Math.min(one.end_ns, scene.end) - Math.min(one.begin_ns, scene.end), 0);
    get("vote-key", HTMLElement).hidden = !scene.hasVotes && this.counterfactual?.hasVotes !== true;
    get("split-key", HTMLElement).hidden = scene.told.overlaps.length === 0;
    get("rivalry-key", HTMLElement).hidden = length(scene.rivalries) <= length(scene.told.overlaps);
  }

  private draw(time: number, speed: number): void {
    const { scene, counterfactual, isStill } = this;
    if (scene === undefined) return;
    // A caption of another height arranges its stage anew, which clears the canvas. So the captions come first.
    this.stage.caption(counterfactual === undefined ? "" : this.label, scene, time);
    if (counterfactual !== undefined) this.counterfactualStage.caption(this.listener.counterfactualName(), counterfactual, time);
    this.votes.textContent = voting(scene, this.stage.draw(time, speed, isStill));
    this.counterfactualVotes.hidden = counterfactual === undefined;
    if (counterfactual !== undefined) this.counterfactualVotes.textContent = voting(counterfactual, this.counterfactualStage.draw(time, speed, isStill));
    this.situation.hidden = this.remarks.hidden = counterfactual !== undefined;
    this.timeBar.move(time);
    this.listener.move(time, scene);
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

  private async savePicture(isVector: boolean): Promise<void> {
    const { scene } = this;
    if (scene === undefined) return;
    const { time, pace } = this.player;
    const stages = [this.stage, this.counterfactualStage].map((stage) =>
      ({ element: stage.element, paint: (pen: Pen) => { stage.paint(pen, time, pace, this.isStill); } }));
    const below = `${seconds(time)}: ${situation(scene, time)}. ${remarks(scene, time)}`;
    const view: View = { area: get("stage", HTMLElement), title: scene.told.title, below, stages };
    const name = `${scene.told.run.trace_hash}-${seconds(time).replace(" ", "")}`;
    if (isVector) {
      save(`${name}.svg`, "image/svg+xml", vectorPicture(view));
      return;
    }
    const image = await picture(view);
    if (image !== null) save(`${name}.png`, "image/png", image);
  }

  private connect(): void {
    const { player } = this;
    onClick("play", () => (player.playing ? player.pause() : player.play()));
    onClick("back", () => this.go(this.scene?.eventBefore(player.time) ?? 0));
    onClick("step", () => this.go(this.scene?.nextEvent(player.time) ?? 0));
    onClick("election", () => this.go(this.scene?.nextElection(player.time) ?? 0));
    onClick("cluster", () => this.listener.pick(this.scene));
    onClick("picture", () => void this.savePicture(false));
    onClick("vector", () => void this.savePicture(true));
    const speed = get("speed", HTMLSelectElement);
    speed.addEventListener("change", () => { player.speed = Number(speed.value); });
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
