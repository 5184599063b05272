// The panels beside the picture: what happened, the figures, and the messages around this moment.
import type { Client } from "./client";
import type { Told } from "./engine";
import { lastUpTo, type Scene } from "./scene";
import { button, element } from "./stage";

const ROWS_MAX = 500;
const REST = 400; // milliseconds between two diagrams of messages

export function seconds(time: number, digits = 3): string {
  return `${(time / 1e9).toFixed(digits)} s`;
}

// The engine writes for a terminal, with names between backquotes.
export function withCode(text: string): HTMLElement {
  const line = element("span");
  line.append(...text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : element("code", "", part))));
  return line;
}

// Lines with a time. A click on a line moves the picture there, and the latest line that has happened is marked.
class Moments {
  readonly list = element("ol");
  private readonly times: number[] = [];
  private marked: number | undefined;

  constructor(private readonly go: (time: number) => void, private readonly digits: number) {}

  // Lines come in the order of time.
  add(at: number, text: string): HTMLElement {
    const jump = button("", () => this.go(at), "jump");
    jump.append(element("span", "time", seconds(at, this.digits)), withCode(text));
    this.times.push(at);
    const item = this.list.appendChild(element("li"));
    item.append(jump);
    return item;
  }

  move(time: number): void {
    const now = lastUpTo(this.times, time);
    if (now === this.marked) return;
    this.marked = now;
    [...this.list.children].forEach((item, index) => {
      item.classList.toggle("later", index > now);
      item.classList.toggle("now", index === now);
    });
  }
}

// What "Why?" does with the page.
interface WhyControls {
  go: (time: number) => void;
  showElection: (election: number, inCounterfactual: boolean) => void;
  showMessages: (election: number, inCounterfactual: boolean) => void;
}

// The button "Why?" of an election, and what it opens. One explanation is open at a time.
export class Why {
  private open: { box: HTMLElement; steps: Moments } | undefined;

  constructor(private readonly client: Client, private readonly page: WhyControls) {}

  // The causes appear at the end of `item`.
  button(election: number, item: HTMLElement, inCounterfactual = false): HTMLElement {
    const made = button("Why?", () => {
      const wasOpen = item.querySelector(".causes") !== null;
      this.open?.box.remove();
      if (!wasOpen) void this.explain(election, item, inCounterfactual);
    }, "why");
    made.setAttribute("aria-label", `Why was election ${election}${inCounterfactual ? " of the counterfactual run" : ""} held?`);
    return made;
  }

  private async explain(election: number, item: HTMLElement, inCounterfactual: boolean): Promise<void> {
    let obstacle = "The causes of this election lie too far back.";
    const causes = await this.client.explain(election, inCounterfactual).catch((error: unknown) => {
      obstacle = error instanceof Error ? error.message : String(error);
      return undefined;
    });
    if (!item.isConnected) return; // the run has changed meanwhile
    const box = element("div", "causes");
    const steps = new Moments(this.page.go, 4);
    for (const { at_ns, text } of [...causes?.backwards ?? []].reverse().sort((a, b) => a.at_ns - b.at_ns)) steps.add(at_ns, text);
    const tools = element("p", "tools");
    tools.append(button("Show its messages", () => this.page.showMessages(election, inCounterfactual)), button("Close", () => {
      box.remove();
      item.querySelector<HTMLElement>(".why")?.focus();
    }));
    const reason = causes === undefined ? obstacle : `Because ${causes.about}. Click on a step to see it:`;
    box.append(element("p", "", reason), steps.list, tools);
    this.open?.box.remove();
    this.open = { box, steps };
    item.append(box);
    box.scrollIntoView({ block: "nearest" });
    this.page.showElection(election, inCounterfactual);
  }

  move(time: number): void {
    this.open?.steps.move(time);
  }
}

// A row for the end of each fault that blocks or holds messages.
function restoredLinks({ told }: Scene): Told["happenings"] {
  return told.run.faults.flatMap(({ kind, target, begin_ns, end_ns }) =>
    (["block", "hold"].includes(kind) && end_ns > begin_ns && end_ns < told.end_ns ? [{ at_ns: end_ns, text: `fault ends: ${kind} ${target}`, leader: null, begins_storm: false }] : []));
}

export class EventList {
  private lines: Moments | undefined;

  constructor(private readonly host: HTMLElement, private readonly why: Why, private readonly go: (time: number) => void) {}

  // `above` stands before the list of events.
  show(scene: Scene, above: HTMLElement[]): void {
    const lines = (this.lines = new Moments(this.go, 3));
    const rows = [...scene.told.happenings, ...restoredLinks(scene)].sort((a, b) => a.at_ns - b.at_ns);
    const { elections } = scene.told.run;
    for (const { at_ns, text, leader, begins_storm } of rows.slice(0, ROWS_MAX)) {
      const item = lines.add(at_ns, text);
      const election = begins_storm
        ? elections.filter((one) => one.started_ns <= at_ns).at(-1)
        : elections.find((one) => one.decided_ns === at_ns && leader !== null && one.winner === leader);
      if (election !== undefined) item.append(this.why.button(election.number, item));
    }
    const parts: HTMLElement[] = scene.told.about === "" ? [] : [this.about(scene.told.about)];
    if (scene.told.happenings.length === 0) parts.push(element("p", "", `No server became ${scene.told.words.leader}, and no fault began.`));
    const left = rows.length - ROWS_MAX;
    const rest = left > 0 ? [element("p", "rest", `… and ${left} more. The timeline shows the whole run.`)] : [];
    this.host.replaceChildren(...above, ...parts, lines.list, ...rest);
  }

  private about(text: string): HTMLElement {
    const details = element("details");
    details.append(element("summary", "", "About this scenario"), element("pre", "", text));
    return details;
  }

  move(time: number): void {
    this.lines?.move(time);
    this.why.move(time);
  }
}

// The text that `conclave run` prints has sections with a heading. Their lines begin with two blanks.
function section(summary: string, heading: string): string[] {
  const lines = summary.split("\n");
  const begin = lines.indexOf(heading) + 1;
  if (begin === 0) return [];
  const length = lines.slice(begin).findIndex((line) => !line.startsWith("  "));
  return lines.slice(begin, length < 0 ? undefined : begin + length).map((line) => line.trim());
}

// A table behind a heading that opens it; a storm has too many rows to show them all at once.
function table(title: string, heads: string[], rows: string[][]): HTMLElement {
  const box = element("details");
  const made = element("table");
  for (const [index, cells] of [heads, ...rows.slice(0, ROWS_MAX)].entries())
    made.insertRow().append(...cells.map((words) => element(index === 0 ? "th" : "td", "", words)));
  const left = rows.length - ROWS_MAX;
  box.append(element("summary", "", title), made, element("p", "", left > 0 ? `… and ${left} more` : ""));
  return box;
}

export function showFigures(host: HTMLElement, scene: Scene): void {
  const { summary, run } = scene.told;
  const metrics = element("table");
  for (const line of section(summary, "Metrics")) {
    const [name = "", ...rest] = line.split(/\s{2,}/);
    const row = metrics.insertRow();
    row.append(element("th", "", name), element("td", "", rest.join(", ")));
  }
  const wishes = element("ul", "expectations");
  for (const line of section(summary, "Expectations")) {
    const [verdict = "", ...rest] = line.split(/\s{2,}/);
    const item = element("li", verdict === "PASS" ? "good" : "bad");
    item.append(element("b", "", verdict), ` ${rest.join(" ")}`);
    wishes.append(item);
  }
  const head = element("p", "", `${run.events.toLocaleString("en")} events, ${run.messages.toLocaleString("en")} messages, trace hash ${run.trace_hash}`);
  const parts = wishes.childElementCount === 0 ? [] : [element("h3", "", "Expectations"), wishes];
  const term = (words: string): string[] => (scene.told.has_terms ? [words] : []);
  const elections = run.elections.map((one) => {
    const begin = one.vacant_ns ?? one.started_ns;
    return [seconds(begin), one.trigger, one.outcome, one.winner ?? "", ...term(String(one.term)), one.decided_ns === null ? "" : seconds(one.decided_ns - begin)];
  });
  const outages = run.outages.map((one) => [seconds(one.begin_ns), one.cause, seconds(one.end_ns - one.begin_ns)]);
  host.replaceChildren(
    head,
    ...parts,
    table(
      "Each election, including the start and those without a winner",
      ["begin", "trigger", "outcome", "winner", ...term(scene.told.words.term), "decided after"],
      elections,
    ),
    table("Each outage, including the start", ["begin", "cause", "length"], outages),
    element("h3", "", "Metrics"),
    metrics,
  );
}

// A space-time diagram around the present moment, or of the latest election.
export class Messages {
  private picture = element("img");
  private readonly note = element("p", "", "Drawing…");
  private readonly width = element("select");
  private readonly cluster = element("select");
  private readonly clusterLabel = element("label", "", "Cluster: ");
  private wanted: [from: number, to: number, inCounterfactual: boolean] | undefined;
  private drawing = false;
  private shown = "";

  constructor(private readonly host: HTMLElement, private readonly client: Client) {
    for (const [words, length] of [["20 ms", 20], ["100 ms", 100], ["500 ms", 500], ["2 s", 2000], ["the latest election", 0]] as const)
      this.width.append(new Option(words, String(length), false, length === 100));
    const label = element("label", "", "Time window: ");
    label.append(this.width);
    this.cluster.append(new Option("original"), new Option("counterfactual"));
    this.clusterLabel.append(this.cluster);
    this.picture.alt = "Space-time diagram: a lane for each server, time from left to right, messages as slanted lines, losses as crosses";
    this.picture.hidden = this.clusterLabel.hidden = true;
    host.append(label, " ", this.clusterLabel, this.note, this.picture);
  }

  onChoice(redraw: () => void): void {
    for (const select of [this.width, this.cluster]) select.addEventListener("change", redraw);
  }

  chooseElection(inCounterfactual: boolean): void {
    this.width.value = "0";
    this.cluster.selectedIndex = inCounterfactual ? 1 : 0;
  }

  private window(scene: Scene, time: number): [number, number] {
    const half = (Number(this.width.value) * 1e6) / 2;
    const { elections } = scene.told.run;
    const latest = half > 0 ? undefined : (elections.filter((one) => one.started_ns <= time).at(-1) ?? elections[0]);
    if (latest === undefined) return half > 0 ? [time - half, time + half] : [0, scene.end];
    const end = latest.decided_ns ?? elections[latest.number]?.started_ns ?? scene.end;
    const margin = (end - latest.started_ns) / 5 + 1e6;
    return [latest.started_ns - margin, end + margin];
  }

  // Each diagram costs a run. So only one is under way, and the next one shows the latest wish.
  move(time: number, main: Scene, counterfactual: Scene | undefined): void {
    if (this.host.hidden) return;
    this.clusterLabel.hidden = counterfactual === undefined;
    const inCounterfactual = counterfactual !== undefined && this.cluster.selectedIndex === 1;
    const scene = inCounterfactual ? counterfactual : main;
    const [from, to] = this.window(scene, time);
    const key = `${scene.told.run.trace_hash} ${inCounterfactual} ${from} ${to}`;
    if (key === this.shown) return;
    this.shown = key;
    this.wanted = [Math.max(0, from), Math.min(scene.end, to), inCounterfactual];
    if (!this.drawing) void this.drawAll();
  }

  private async drawAll(): Promise<void> {
    this.drawing = true;
    while (this.wanted !== undefined) {
      const { wanted } = this;
      this.wanted = undefined;
      await this.draw(...wanted).catch((error: unknown) => {
        this.picture.hidden = true;
        this.note.textContent = `The messages cannot be drawn: ${error instanceof Error ? error.message : String(error)}`;
      });
      await new Promise((done) => setTimeout(done, REST));
    }
    this.drawing = false;
  }

  private async draw(from: number, to: number, inCounterfactual: boolean): Promise<void> {
    const svg = await this.client.draw(from, to, inCounterfactual);
    if (svg !== undefined) {
      const next = new Image(); // takes the place of the old one when it is complete
      next.alt = this.picture.alt;
      next.src = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
      await next.decode();
      URL.revokeObjectURL(this.picture.src);
      this.picture.replaceWith(next);
      this.picture = next;
    }
    this.picture.hidden = svg === undefined;
    this.note.textContent = svg === undefined ? "Too many messages; choose a shorter time window." : `From ${seconds(from)} to ${seconds(to)}. A slanted line is a message.`;
  }
}
