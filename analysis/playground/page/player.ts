// Moves the time of the picture.
import { lastUpTo, type Scene } from "./scene";

const SLOWEST = 1 / 1000;
const CALM = 5; // seconds of real time between two faults or elections
const TENSE = 3; // the same while there is no leader
const PART = 6; // seconds of real time for a part of a lesson

export class Player {
  time = 0;
  playing = false;
  isHeld = false; // the time stands still until the next run is there
  speed = 0; // simulated seconds per second; 0: automatic
  private present = 1; // the automatic speed changes gradually
  part: { from: number; to: number } | undefined; // plays at an even speed, and then pauses
  rest: number | undefined; // pauses there once
  private last = 0;
  private asked = false;

  constructor(private readonly scene: () => Scene | undefined, private readonly draw: (time: number, speed: number) => void) {}

  // Each phase of the run takes a few seconds, whether it lasts for milliseconds or for hours.
  private automatic(scene: Scene): number {
    if (this.part !== undefined) return (this.part.to - this.part.from) / 1e9 / PART;
    const { moments } = scene;
    const now = lastUpTo(moments, this.time);
    const length = ((moments[now + 1] ?? scene.end) - (moments[now] ?? 0)) / 1e9;
    if (scene.leaderAt(this.time) !== undefined) return Math.max(1, length / CALM);
    return Math.max(1 / 400, length / TENSE);
  }

  get pace(): number {
    return this.speed === 0 ? this.present : this.speed;
  }

  private step(now: number): void {
    this.asked = false;
    const scene = this.scene();
    if (scene === undefined) return;
    // The browser gives the time at which the frame began. This can be before play().
    const passed = Math.max(0, Math.min(0.1, (now - this.last) / 1000));
    this.last = now;
    const moves = this.playing && !this.isHeld;
    if (moves) {
      const wanted = this.speed === 0 ? this.automatic(scene) : this.speed;
      this.present = Math.max(SLOWEST, wanted < this.present ? wanted : Math.min(wanted, this.present * (1 + 4 * passed)));
      const end = Math.min(scene.end, this.part?.to ?? Infinity, this.rest ?? Infinity);
      this.time = Math.min(end, this.advance(scene, passed * this.pace * 1e9));
      if (this.time >= end) this.playing = false;
    }
    if (this.part !== undefined && this.time >= this.part.to) this.part = undefined;
    if (this.rest !== undefined && this.time >= this.rest) this.rest = undefined;
    this.draw(this.time, this.pace);
    if (moves && this.playing) this.ask();
  }

  // The automatic speed jumps over no moment, because the next part may be slower.
  private advance(scene: Scene, passed: number): number {
    const next = this.time + passed;
    return this.speed === 0 ? Math.min(next, scene.moments[lastUpTo(scene.moments, this.time) + 1] ?? next) : next;
  }

  ask(): void {
    if (this.asked) return;
    this.asked = true;
    requestAnimationFrame((now) => this.step(now));
  }

  play(): void {
    const scene = this.scene();
    if (scene !== undefined && this.time >= scene.end) this.time = 0;
    this.playing = true;
    this.last = performance.now();
    this.ask();
  }
  pause(): void {
    this.playing = false;
    this.ask();
  }
  go(time: number): void {
    this.time = Math.max(0, Math.min(time, this.scene()?.end ?? 0));
    if (this.rest !== undefined && this.time >= this.rest) this.rest = undefined;
    this.ask();
  }
}
