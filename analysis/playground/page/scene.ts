// A finished run as the picture needs it: what was true at any time. Times are in nanoseconds.
import type { Answer, Span, Told } from "./engine";

export const NOBODY = 0xffffffff;
export enum Role { follower, preCandidate, candidate, leader }
export enum Obstacle { none, noMajority, noQuorum, noStore, unhealthy, warmUp, hang, windDown, partitioned } // see scene.h

const OBSTACLES = [Obstacle.none, Obstacle.noMajority, Obstacle.noQuorum, Obstacle.noStore, Obstacle.unhealthy,
  Obstacle.warmUp, Obstacle.hang, Obstacle.windDown, Obstacle.partitioned];
const STANDINGS = ["fixed", "voter", "learner", "spare", "removed"] as const; // see scene.h
const ROLES = [Role.follower, Role.preCandidate, Role.candidate, Role.leader];

export interface ServerState {
  at: number;
  armed: number;
  due: number; // when its next timer fires; 0: none
  leader: number;
  term: number;
  role: Role;
  running: boolean;
  paused: boolean;
  timer: number;
  leaseUntil: number; // 0: no lease
  obstacle: Obstacle;
  standing: (typeof STANDINGS)[number];
  serves: boolean; // clients take it for a leader
}

export const hasVote = ({ standing }: ServerState): boolean => standing === "fixed" || standing === "voter";

export interface Flight {
  from: number;
  to: number;
  sent: number;
  end: number; // Infinity: it never arrives
  lost: boolean;
  kind: number;
}

const UNKNOWN: ServerState = { at: 0, armed: 0, due: 0, leader: NOBODY, term: 0, role: Role.follower, running: false, paused: false, timer: 255,
  leaseUntil: 0, obstacle: Obstacle.none, serves: false, standing: "fixed" };

// The index of the last element that is not greater than `value`; -1: all are greater.
export function lastUpTo(sorted: ArrayLike<number>, value: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? Infinity) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

// The rows have these sizes in bytes; see scene.h.
const FLIGHT = 32;
const VOTE = 24;
const WRITE = 16;
const STATE = 56;
const LINK = 24;

export interface Vote {
  at: number;
  voter: number;
  candidate: number;
  term: number;
}

export interface Write {
  at: number;
  node: number;
  accepted: boolean; // false: refused
  stale: boolean; // accepted, although a newer leader exists
}

export const spanAt = (spans: Span[], time: number): Span | undefined => spans.find((one) => one.begin_ns <= time && time < one.end_ns);

// The latest vote: who has voted, and for whom.
export interface Ballot {
  votes: Vote[];
  won: number | undefined; // the new leader
}

// Reads the rows where they are, because a run can have a million of them.
export class Scene {
  readonly told: Told;
  readonly times: Float64Array; // of all events
  readonly moments: number[]; // when a phase of the run begins: faults, elections, outages and split brains
  readonly rivalries: Span[]; // the times that the metric `leader_overlap_time` adds up: two servers act as leaders
  readonly hasRivalWrites: boolean; // an old leader writes, or tries to
  private readonly writes: Write[] = [];
  private readonly writtenAt: number[];
  private readonly states: { times: Float64Array; rows: number[] }[]; // of each server
  private readonly stateRows: DataView;
  private readonly links: { at: number; from: number; to: number; cut: boolean; held: boolean }[] = [];
  private readonly votes: Vote[] = [];
  private readonly votedAt: number[] = [];
  private readonly wonAt = new Map<number, number>(); // when a term got its leader
  private readonly flightRows: DataView;
  private readonly sentAt: Float64Array;
  private readonly reach: Float64Array; // when all flights up to this one have ended

  constructor(answer: Answer & { told: Told }) {
    this.told = answer.told;
    const { faults, elections, outages } = answer.told.run;
    const moments = [...faults.map((one) => one.begin_ns), ...[...outages, ...answer.told.overlaps].flatMap((one) => [one.begin_ns, one.end_ns]),
      ...elections.flatMap((one) => [one.started_ns, one.decided_ns ?? one.started_ns])];
    this.moments = [...new Set(moments)].sort((a, b) => a - b);
    for (const { term, decided_ns } of elections) if (decided_ns !== null) this.wonAt.set(term, decided_ns);
    this.times = new Float64Array(answer.rows.time);
    this.stateRows = new DataView(answer.rows.state);
    this.states = this.sortStates(answer.told.nodes.length);
    this.readLinks(new DataView(answer.rows.link));
    this.readVotes(new DataView(answer.rows.vote));
    this.rivalries = this.findRivalries();
    this.readWrites(new DataView(answer.rows.write));
    this.writtenAt = this.writes.map((one) => one.at);
    this.hasRivalWrites = this.writes.some((one) => one.stale || (!one.accepted && spanAt(this.rivalries, one.at) !== undefined));
    this.flightRows = new DataView(answer.rows.flight);
    this.sentAt = new Float64Array(answer.rows.flight.byteLength / FLIGHT);
    this.reach = new Float64Array(this.sentAt.length);
    this.measureFlights();
  }

  private sortStates(count: number): { times: Float64Array; rows: number[] }[] {
    const view = this.stateRows;
    const lists = Array.from({ length: count }, (): number[] => []);
    for (let at = 0; at < view.byteLength; at += STATE) lists[view.getUint32(at + 24, true)]?.push(at);
    return lists.map((rows) => ({ times: Float64Array.from(rows, (at) => view.getFloat64(at, true)), rows }));
  }

  private findRivalries(): Span[] {
    const view = this.stateRows;
    const serving = new Set<number>();
    const found: Span[] = [];
    let open: Span | undefined;
    for (let at = 0; at < view.byteLength; at += STATE) {
      const [time, node] = [view.getFloat64(at, true), view.getUint32(at + 24, true)];
      if (view.getUint16(at + 52, true) === 1) serving.add(node);
      else serving.delete(node);
      if (serving.size > 1 && open === undefined) found.push((open = { begin_ns: time, end_ns: this.end }));
      if (serving.size > 1 || open === undefined) continue;
      open.end_ns = time;
      open = undefined;
    }
    return found.filter((one) => one.end_ns > one.begin_ns);
  }

  private readWrites(view: DataView): void {
    for (let at = 0; at < view.byteLength; at += WRITE)
      this.writes.push({
        at: view.getFloat64(at, true),
        node: view.getUint32(at + 8, true),
        accepted: view.getUint16(at + 12, true) === 1,
        stale: view.getUint16(at + 14, true) === 1,
      });
  }

  private readLinks(view: DataView): void {
    for (let at = 0; at < view.byteLength; at += LINK)
      this.links.push({
        at: view.getFloat64(at, true),
        from: view.getUint32(at + 8, true),
        to: view.getUint32(at + 12, true),
        cut: view.getUint32(at + 16, true) === 1,
        held: view.getUint32(at + 20, true) === 1,
      });
  }

  private readVotes(view: DataView): void {
    for (let at = 0; at < view.byteLength; at += VOTE) {
      this.votedAt.push(view.getFloat64(at, true));
      this.votes.push({
        at: view.getFloat64(at, true),
        voter: view.getUint32(at + 8, true),
        candidate: view.getUint32(at + 12, true),
        term: view.getUint32(at + 16, true),
      });
    }
  }

  // The engine decides at once that a message is lost. The picture lets it fly half the way.
  private measureFlights(): void {
    const { sentAt, reach, flightRows: view } = this;
    const isLost = (i: number): boolean => view.getUint32(i * FLIGHT + 28, true) === 1;
    let whole = 0;
    let sum = 0;
    for (let i = 0; i < sentAt.length && whole < 1000; i++) {
      const length = view.getFloat64(i * FLIGHT + 8, true) - view.getFloat64(i * FLIGHT, true);
      if (length === Infinity || isLost(i)) continue;
      whole++;
      sum += length;
    }
    const half = sum / Math.max(1, whole) / 2;
    let latest = 0;
    for (let i = 0; i < sentAt.length; i++) {
      const sent = (sentAt[i] = view.getFloat64(i * FLIGHT, true));
      if (isLost(i) && view.getFloat64(i * FLIGHT + 8, true) === sent) view.setFloat64(i * FLIGHT + 8, sent + half, true);
      reach[i] = latest = Math.max(latest, view.getFloat64(i * FLIGHT + 8, true));
    }
  }

  private flight(i: number): Flight {
    const view = this.flightRows;
    const at = i * FLIGHT;
    return { sent: view.getFloat64(at, true), end: view.getFloat64(at + 8, true), from: view.getUint32(at + 16, true),
      to: view.getUint32(at + 20, true), kind: view.getUint32(at + 24, true), lost: view.getUint32(at + 28, true) === 1 };
  }

  stateOf(node: number, time: number): ServerState {
    const list = this.states[node];
    const at = list?.rows[lastUpTo(list.times, time)];
    if (at === undefined) return UNKNOWN;
    const view = this.stateRows;
    return {
      at: view.getFloat64(at, true),
      armed: view.getFloat64(at + 8, true),
      due: view.getFloat64(at + 16, true),
      leader: view.getUint32(at + 28, true),
      term: view.getUint32(at + 32, true),
      role: ROLES[view.getUint8(at + 36)] ?? Role.follower,
      running: view.getUint8(at + 37) === 1,
      paused: view.getUint8(at + 38) === 1,
      timer: view.getUint8(at + 39),
      leaseUntil: view.getFloat64(at + 40, true),
      obstacle: OBSTACLES[view.getUint32(at + 48, true)] ?? Obstacle.none,
      serves: view.getUint16(at + 52, true) === 1,
      standing: STANDINGS[view.getUint16(at + 54, true)] ?? "fixed",
    };
  }

  // When the node's lease got its present expiry.
  renewalOf(node: number, time: number): number {
    const times = this.states[node]?.times ?? [];
    const { leaseUntil } = this.stateOf(node, time);
    let i = lastUpTo(times, time);
    while (i > 0 && this.stateOf(node, times[i - 1] ?? 0).leaseUntil === leaseUntil) i--;
    return times[i] ?? 0;
  }

  // The votes of the latest term in which somebody has voted, first vote first.
  votesAt(time: number): Vote[] {
    const last = lastUpTo(this.votedAt, time);
    const term = this.votes[last]?.term;
    let first = last;
    while (first > 0 && this.votes[first - 1]?.term === term) first--;
    return last < 0 ? [] : this.votes.slice(first, last + 1);
  }

  // The present election; or the last one if it ended less than `after` ago.
  ballotAt(time: number, after: number): Ballot | undefined {
    const votes = this.votesAt(time);
    const term = votes[0]?.term;
    if (term === undefined) return undefined;
    const leader = this.leaderAt(time);
    const leads = leader === undefined ? -1 : this.stateOf(leader, time).term;
    if (leads > term) return undefined;
    if (leads === term) return time - (this.wonAt.get(term) ?? 0) > after ? undefined : { votes, won: leader };
    const isOpen = votes.some(({ candidate }) => {
      const state = this.stateOf(candidate, time);
      return state.running && state.role === Role.candidate && state.term === term;
    });
    return isOpen ? { votes, won: undefined } : undefined;
  }

  // How many servers have voted for this one in this term.
  votesFor(node: number, term: number, time: number): number {
    return this.votesAt(time).filter((vote) => vote.candidate === node && vote.term === term).length;
  }

  // The latest writes, oldest first.
  writesUpTo(time: number, most: number): Write[] {
    const end = lastUpTo(this.writtenAt, time) + 1;
    return this.writes.slice(Math.max(0, end - most), end);
  }

  // The writes since a second server began to act as leader; none if only one does.
  rivalWritesAt(time: number): Write[] {
    const rivalry = spanAt(this.rivalries, time);
    return rivalry === undefined ? [] : this.writes.slice(lastUpTo(this.writtenAt, rivalry.begin_ns) + 1, lastUpTo(this.writtenAt, time) + 1);
  }

  // The servers that act as leaders while at least two of them can write.
  splitAt(time: number): number[] {
    if (spanAt(this.told.overlaps, time) === undefined) return [];
    return this.told.nodes.flatMap((_, node) => (this.stateOf(node, time).serves ? [node] : []));
  }

  get hasVotes(): boolean {
    return this.votes.length > 0;
  }

  // Messages that are under way between two instants, latest first, at most `most`.
  flightsBetween(from: number, to: number, most: number): Flight[] {
    const found: Flight[] = [];
    for (let i = lastUpTo(this.sentAt, to); i >= 0 && (this.reach[i] ?? 0) >= from && found.length < most; i--) {
      const flight = this.flight(i);
      if (flight.end >= from) found.push(flight);
    }
    return found;
  }

  // Pairs of servers whose messages are cut or held at this time.
  linksAt(time: number): { from: number; to: number; cut: boolean; held: boolean }[] {
    const present = new Map<number, { from: number; to: number; cut: boolean; held: boolean }>();
    for (const link of this.links) {
      if (link.at > time) break;
      if (link.cut || link.held) present.set(link.from * 1000 + link.to, link);
      else present.delete(link.from * 1000 + link.to);
    }
    return [...present.values()];
  }

  // The usable leader with the highest term.
  leaderAt(time: number): number | undefined {
    let best: number | undefined;
    let term = -1;
    this.told.nodes.slice(0, this.told.members).forEach((_, node) => {
      const state = this.stateOf(node, time);
      if (state.serves && state.obstacle === Obstacle.none && state.term > term) {
        best = node;
        term = state.term;
      }
    });
    return best;
  }

  votersAt(time: number): number {
    return this.told.nodes.filter((_, node) => node < this.told.members && hasVote(this.stateOf(node, time))).length;
  }

  nameOf(node: number | undefined): string {
    return this.told.nodes[node ?? NOBODY]?.name ?? "nobody";
  }

  // The node in a fault. `store` also suits an algorithm without a store, if the two are compared.
  selectorOf(node: number): string {
    const { nodes, members } = this.told;
    return node === members && nodes.length === members + 1 ? "store" : this.nameOf(node);
  }

  get end(): number {
    return this.told.complete_until_ns;
  }

  nextEvent(time: number): number {
    return this.times[lastUpTo(this.times, time) + 1] ?? this.end;
  }
  eventBefore(time: number): number {
    let i = lastUpTo(this.times, time);
    while (i >= 0 && (this.times[i] ?? 0) >= time) i--;
    return this.times[i] ?? 0;
  }
  nextElection(time: number): number {
    const next = this.told.run.elections.find((one) => one.started_ns > time);
    return next?.started_ns ?? this.end;
  }
}
