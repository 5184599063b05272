// Draws the cluster at one moment: servers with their roles and timers, messages, writes, and cut links.
import type { Pen } from "./vector";
import { LEDGER_HEIGHT, drawLedger, writeColour } from "./ledger";
import { Ring, type Place } from "./ring";
import { Role, type Ballot, type Scene, type ServerState, hasVote } from "./scene";
import { hindrance, holding, remarks, situation, termOf, withTerm, workOf } from "./sentences";

const FLIGHTS_MAX = 1200;
const LINKED_MAX = 12; // a larger cluster has too many links to click on
const NEAR = 14; // pixels between a link and a click on it
const REMEMBERED = 2.5; // seconds of real time for which the votes stay after an election
const GLOW = 0.12; // seconds of real time for which an arrived message stays visible

export function element<K extends keyof HTMLElementTagNameMap>(tag: K, className = "", text = ""): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  made.className = className;
  made.textContent = text;
  return made;
}

export function button(words: string, act: () => void, className = ""): HTMLButtonElement {
  const made = element("button", className, words);
  made.addEventListener("click", act);
  return made;
}

const isOutside = ({ standing }: ServerState): boolean => standing === "spare" || standing === "removed";

function roleWords(scene: Scene, node: number, state: ServerState, time: number, ballot: Ballot | undefined): string {
  const work = workOf(state);
  if (work !== undefined) return work.word;
  if (isOutside(state)) return state.standing;
  if (!state.running) return "down";
  if (state.paused) return "frozen";
  if (state.standing === "learner") return "learner";
  if (node >= scene.told.members) return scene.told.words.service;
  const commits = scene.splitAt(time).includes(node);
  if (hindrance(scene, node, time) !== undefined && !commits) return "unusable";
  if (state.role === Role.leader || commits) return scene.told.words.leader;
  const vote = ballot?.votes.find((one) => one.voter === node && one.candidate !== node);
  if (state.role === Role.follower) return vote === undefined ? scene.told.words.follower : `votes for ${scene.told.nodes[vote.candidate]?.name ?? ""}`;
  const votes = scene.votesFor(node, state.term, time);
  return votes > 0 ? `${votes} vote${votes === 1 ? "" : "s"}` : "candidate";
}

function roleClass(scene: Scene, node: number, state: ServerState, time: number): string {
  if (workOf(state) !== undefined) return "believer hatched";
  if (!state.running) return isOutside(state) ? "outside" : "down";
  if (!hasVote(state) && state.role === Role.follower) return `voteless${state.paused ? " frozen" : ""}`;
  const role = hindrance(scene, node, time) === undefined ? ["follower", "candidate", "candidate", "leader"][state.role] : "believer";
  return `${node < scene.told.members ? role ?? "" : "service"}${state.paused ? " frozen" : ""}`;
}

export class Stage {
  readonly element = element("div", "stage");
  private readonly canvas = element("canvas");
  private readonly screen: CanvasRenderingContext2D;
  private sketch: Pen; // the screen, except while paint() draws elsewhere
  private servers: { button: HTMLButtonElement; role: HTMLElement; term: HTMLElement; shown: string }[] = [];
  private labels: HTMLElement[] = [];
  private places: Place[] = [];
  private outlines: Place[][] = []; // of the regions
  private readonly title = element("p", "caption");
  private scene: Scene | undefined;
  private radius = 32;
  private colours: Record<string, string> = {};

  private pointed: [number, number] | undefined; // the link below the mouse

  // `onPick` gets a server; or both ends of a link.
  constructor(private readonly onPick: (node: number, peer?: number) => void, private readonly onChange: () => void) {
    const sketch = this.canvas.getContext("2d");
    if (sketch === null) throw new Error("This browser cannot draw.");
    this.sketch = this.screen = sketch;
    this.canvas.setAttribute("aria-hidden", "true");
    this.element.append(this.canvas, this.title);
    this.canvas.addEventListener("pointermove", (event) => this.point(this.linkAt(event.offsetX, event.offsetY)));
    this.canvas.addEventListener("pointerleave", () => this.point(undefined));
    this.canvas.addEventListener("click", (event) => {
      const link = this.linkAt(event.offsetX, event.offsetY);
      if (link !== undefined) this.onPick(...link);
    });
    this.readColours();
  }

  readColours(): void {
    const style = getComputedStyle(document.documentElement);
    for (const name of ["line", "soft", "ink", "quiet", "message", "vote", "lost", "timer", "cut", "ballot", "leader", "split", "on-leader", "on-split"])
      this.colours[name] = style.getPropertyValue(`--${name}`);
  }

  show(scene: Scene): void {
    const names = JSON.stringify(scene.told.nodes);
    const isNew = this.scene === undefined || JSON.stringify(this.scene.told.nodes) !== names;
    const needsRoom = this.scene?.hasRivalWrites !== scene.hasRivalWrites;
    this.scene = scene;
    if (!isNew && needsRoom) this.arrange();
    if (!isNew) return;
    for (const one of [...this.servers.map((server) => server.button), ...this.labels]) one.remove();
    this.servers = scene.told.nodes.map((node, index) => {
      const button = element("button", "server");
      const role = element("span", "role");
      const term = element("span", "term");
      button.append(element("b", "", node.name), role, term);
      button.addEventListener("click", () => this.onPick(index));
      this.element.append(button);
      return { button, role, term, shown: "" };
    });
    this.labels = [];
    this.arrange();
  }

  // Places the servers on a ring, each region together. A single service without a region stands in the middle.
  arrange(): void {
    const { scene } = this;
    const width = this.element.clientWidth;
    const top = this.title.textContent === "" ? 0 : this.title.offsetHeight;
    const height = this.element.clientHeight - top - (scene?.hasRivalWrites === true ? LEDGER_HEIGHT : 0);
    if (scene === undefined || width === 0) return;
    const scale = window.devicePixelRatio;
    this.canvas.width = width * scale;
    this.canvas.height = this.element.clientHeight * scale;
    this.screen.setTransform(scale, 0, 0, scale, 0, 0);
    const { members, nodes } = scene.told;
    const hasMiddle = nodes.length === members + 1 && nodes.every((node) => node.region === null);
    const around = hasMiddle ? nodes.slice(0, members) : nodes;
    const regions = [...new Set(around.map((node) => node.region))];
    const gap = regions.length > 1 ? 0.6 : 0;
    const slots = around.length + gap * regions.length;
    const room = Math.min(width, height * 1.25) / 2;
    this.radius = Math.max(9, Math.min(36, (room * 1.6) / Math.max(5, slots)));
    const centre = { x: width / 2, y: top + height / 2 };
    const ring = new Ring(centre, Math.min(width / 2 - this.radius - 12, height * 0.75), height / 2 - this.radius - 14);
    const angle = (slot: number): number => (slot / slots) * 2 * Math.PI - (slots === 2 ? Math.PI : Math.PI / 2);
    for (const label of this.labels) label.remove();
    this.labels = [];
    this.outlines = [];
    this.places = nodes.map(() => centre);
    let slot = 0;
    for (const region of regions) {
      const first = slot;
      for (const [index, node] of around.entries()) if (node.region === region) this.places[index] = ring.at(angle(slot++));
      if (region !== null) this.addRegion(region, ring, angle(first), angle(slot - 1));
      slot += gap;
    }
    this.servers.forEach(({ button }, index) => {
      const place = this.place(index);
      button.style.left = `${place.x}px`;
      button.style.top = `${place.y}px`;
      button.style.setProperty("--size", `${2 * this.radius}px`);
      button.classList.toggle("small", this.radius < 24);
    });
  }

  private addRegion(name: string, ring: Ring, from: number, to: number): void {
    this.outlines.push(ring.outline(from, to, this.radius + 11));
    const label = element("span", "region", name);
    this.element.append(label);
    const middle = (from + to) / 2;
    const reach = Math.abs(ring.at(middle, label.offsetWidth / 2).x - ring.at(middle).x); // of the label, towards the servers
    const { x, y } = ring.at(middle, -this.radius - 12 - Math.max(12, reach));
    label.style.left = `${x}px`;
    label.style.top = `${y}px`;
    this.labels.push(label);
  }

  // Names the cluster if there are two.
  caption(name: string, scene: Scene, time: number): void {
    const elections = scene.told.run.elections.filter((one) => one.started_ns <= time).length;
    const words = name === "" ? "" : `${name}: ${situation(scene, time)}, ${elections} election${elections === 1 ? "" : "s"} so far. ${remarks(scene, time)}`;
    if (this.title.textContent === words) return;
    const before = this.title.offsetHeight;
    this.title.textContent = words;
    if (this.title.offsetHeight !== before) this.arrange();
  }

  private place(node: number): Place {
    return this.places[node] ?? { x: 0, y: 0 };
  }

  private point(link: [number, number] | undefined): void {
    if (String(link) === String(this.pointed)) return;
    this.pointed = link;
    this.canvas.style.cursor = link === undefined ? "" : "pointer";
    this.onChange();
  }

  // The link whose line is nearest to this place, if it is near.
  private linkAt(x: number, y: number): [number, number] | undefined {
    let best: [number, number] | undefined;
    let nearest = NEAR;
    this.eachLink((a, b) => {
      const [from, to] = [this.place(a), this.place(b)];
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const along = Math.max(0, Math.min(1, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy)));
      const distance = Math.hypot(from.x + along * dx - x, from.y + along * dy - y);
      if (distance >= nearest) return;
      nearest = distance;
      best = [a, b];
    });
    return best;
  }

  private eachLink(visit: (a: number, b: number) => void): void {
    const count = this.servers.length;
    if (count > LINKED_MAX) return;
    for (let a = 0; a < count; a++) for (let b = a + 1; b < count; b++) visit(a, b);
  }

  private drawRegions(): void {
    const { sketch } = this;
    sketch.fillStyle = this.colours["soft"] ?? "";
    sketch.strokeStyle = this.colours["quiet"] ?? "";
    sketch.lineWidth = 1;
    for (const outline of this.outlines) {
      sketch.beginPath();
      outline.forEach(({ x, y }, index) => (index === 0 ? sketch.moveTo(x, y) : sketch.lineTo(x, y)));
      sketch.fill();
      sketch.stroke();
    }
  }

  private drawLinks(): void {
    const { sketch, pointed } = this;
    this.eachLink((a, b) => {
      const isPointed = pointed?.[0] === a && pointed[1] === b;
      const [from, to] = [this.place(a), this.place(b)];
      sketch.strokeStyle = this.colours[isPointed ? "ink" : "line"] ?? "";
      sketch.lineWidth = isPointed ? 3 : 1;
      sketch.beginPath();
      sketch.moveTo(from.x, from.y);
      sketch.lineTo(to.x, to.y);
      sketch.stroke();
    });
  }

  // Returns the election that the picture shows. `speed` is simulated seconds per second. `still`: draw whole lines instead of moving dots.
  draw(time: number, speed: number, still: boolean): Ballot | undefined {
    const { scene } = this;
    if (scene === undefined) return undefined;
    this.screen.clearRect(0, 0, this.element.clientWidth, this.element.clientHeight);
    return this.drawAll(scene, time, speed, still);
  }

  // Draws the same picture elsewhere. The servers and the words are elements of the page, so they are not in it.
  paint(pen: Pen, time: number, speed: number, still: boolean): void {
    this.sketch = pen;
    if (this.scene !== undefined) this.drawAll(this.scene, time, speed, still);
    this.sketch = this.screen;
  }

  private drawAll(scene: Scene, time: number, speed: number, still: boolean): Ballot | undefined {
    this.drawRegions();
    this.drawLinks();
    this.drawCuts(scene, time);
    const ballot = scene.ballotAt(time, REMEMBERED * speed * 1e9);
    for (const vote of ballot?.votes ?? []) if (vote.voter !== vote.candidate) this.drawArrow(this.place(vote.voter), this.place(vote.candidate), this.radius + 9, "ballot");
    this.drawMessages(scene, time, speed, still);
    if (scene.hasRivalWrites) this.drawWrites(scene, time);
    const split = scene.splitAt(time);
    scene.told.nodes.forEach((_, node) => this.drawServer(scene, node, time, ballot, split.includes(node)));
    return ballot;
  }

  // The row of the latest writes, and an arrow to it from each leader that writes.
  private drawWrites(scene: Scene, time: number): void {
    const top = { x: this.element.clientWidth / 2, y: this.element.clientHeight - LEDGER_HEIGHT };
    const reach = drawLedger(this.sketch, this.colours, scene, time, top) - 10;
    const latest = new Map(scene.writesUpTo(time, scene.told.members).map((write) => [write.node, write]));
    for (const [node, write] of latest) {
      if (!scene.stateOf(node, time).serves) continue;
      const from = this.place(node);
      this.drawArrow(from, { x: Math.max(top.x - reach, Math.min(top.x + reach, from.x)), y: top.y }, 2, writeColour(write), write.accepted ? [] : [6, 6]);
    }
  }

  private drawCuts(scene: Scene, time: number): void {
    const { sketch } = this;
    sketch.lineWidth = 2;
    for (const link of scene.linksAt(time)) {
      const a = this.place(link.from);
      const b = this.place(link.to);
      sketch.strokeStyle = this.colours["cut"] ?? "";
      sketch.setLineDash(link.cut ? [3, 7] : [10, 4]);
      sketch.beginPath(); // half of the line for each direction
      sketch.moveTo(a.x, a.y);
      sketch.lineTo((a.x + b.x) / 2, (a.y + b.y) / 2);
      sketch.stroke();
    }
    sketch.setLineDash([]);
  }

  // The arrow ends `gap` pixels before `to`.
  private drawArrow(from: Place, to: Place, gap: number, colour: string, dashes: number[] = []): void {
    const { sketch } = this;
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    const [x, y] = [to.x - gap * Math.cos(angle), to.y - gap * Math.sin(angle)];
    sketch.strokeStyle = sketch.fillStyle = this.colours[colour] ?? "";
    sketch.lineWidth = 5;
    sketch.setLineDash(dashes);
    sketch.beginPath();
    sketch.moveTo(from.x, from.y);
    sketch.lineTo(x - 10 * Math.cos(angle), y - 10 * Math.sin(angle));
    sketch.stroke();
    sketch.setLineDash([]);
    sketch.beginPath();
    sketch.moveTo(x, y);
    for (const side of [-0.45, 0.45]) sketch.lineTo(x - 18 * Math.cos(angle + side), y - 18 * Math.sin(angle + side));
    sketch.fill();
  }

  private drawMessages(scene: Scene, time: number, speed: number, still: boolean): void {
    const { sketch } = this;
    const glow = GLOW * speed * 1e9;
    for (const flight of scene.flightsBetween(time - glow, time, FLIGHTS_MAX)) {
      const a = this.place(flight.from);
      const b = this.place(flight.to);
      const length = flight.end - flight.sent;
      const done = Math.min(1, (time - flight.sent) / length);
      const way = still ? 1 : (flight.lost ? 0.5 : 1) * done;
      const x = a.x + (b.x - a.x) * way;
      const y = a.y + (b.y - a.y) * way;
      const age = Math.max(0, time - flight.end) / Math.max(1, glow);
      const isVote = scene.told.messages[flight.kind]?.for_election === true;
      const colour = flight.lost ? "lost" : isVote ? "vote" : "message";
      sketch.strokeStyle = sketch.fillStyle = this.colours[colour] ?? "";
      sketch.globalAlpha = Math.max(0, 1 - age) * (isVote ? 0.9 : 0.55);
      sketch.lineWidth = isVote ? 2 : 1;
      sketch.beginPath();
      const tail = still || done === 1 ? way : Math.min(0.35, way); // the whole way once it has arrived
      sketch.moveTo(x - (b.x - a.x) * tail, y - (b.y - a.y) * tail);
      sketch.lineTo(x, y);
      sketch.stroke();
      if (flight.lost && done === 1) this.drawCross(x, y);
      else if (done < 1) {
        sketch.globalAlpha = 1;
        sketch.beginPath();
        sketch.arc(x, y, isVote ? 5 : 3.5, 0, 2 * Math.PI);
        sketch.fill();
      }
    }
    sketch.globalAlpha = 1;
  }

  private drawCross(x: number, y: number): void {
    const { sketch } = this;
    sketch.lineWidth = 2.5;
    sketch.beginPath();
    sketch.moveTo(x - 5, y - 5);
    sketch.lineTo(x + 5, y + 5);
    sketch.moveTo(x + 5, y - 5);
    sketch.lineTo(x - 5, y + 5);
    sketch.stroke();
  }

  private drawServer(scene: Scene, node: number, time: number, ballot: Ballot | undefined, isRival: boolean): void {
    const server = this.servers[node];
    if (server === undefined) return;
    const state = scene.stateOf(node, time);
    const role = roleWords(scene, node, state, time, ballot);
    const look = `${roleClass(scene, node, state, time)}${isRival ? " rival" : ""}`;
    const lease = holding(scene, node, time);
    const term = look === "outside" ? "" : termOf(scene, node, time) + lease;
    const shown = `${role} ${term} ${look}`;
    if (server.shown !== shown) {
      server.shown = shown;
      server.role.textContent = role;
      server.term.textContent = term;
      server.button.className = `server ${look}${this.radius < 24 ? " small" : ""}`;
      server.button.title = withTerm(`${scene.nameOf(node)}: ${role}`, term);
    }
    const mayCampaign = node < scene.told.members && state.running && state.role !== Role.leader && state.standing !== "learner";
    if (mayCampaign && state.due > time) this.drawArc(node, state.armed, state.due, time, "timer");
    if (lease !== "" && state.leaseUntil > time) this.drawArc(node, scene.renewalOf(node, time), state.leaseUntil, time, "leader");
  }

  // The arc shrinks until the timer fires, or the lease expires.
  private drawArc(node: number, from: number, to: number, time: number, colour: string): void {
    const { sketch } = this;
    const place = this.place(node);
    const left = (to - time) / Math.max(1, to - from);
    sketch.strokeStyle = this.colours[colour] ?? "";
    sketch.lineWidth = this.radius < 24 ? 3 : 5;
    sketch.beginPath();
    sketch.arc(place.x, place.y, this.radius + 5, -Math.PI / 2, -Math.PI / 2 + 2 * Math.PI * Math.min(1, left));
    sketch.stroke();
  }
}
