// What the page says about the cluster at one moment.
import { Obstacle, Role, type Ballot, type Scene, type ServerState, hasVote } from "./scene";

export function span(seconds: number): string {
  return seconds < 1 ? `${Math.round(seconds * 1000)}\u00a0ms` : `${seconds.toFixed(1)}\u00a0s`;
}

const counted = (count: number, word: string): string => `${count} ${word}${count === 1 ? "" : "s"}`;

// What runs, and on how many servers.
export function cluster({ told: { system, algorithm, members, spares } }: Scene): string {
  const isSame = ["", algorithm.toLowerCase().replaceAll(" ", "_")].includes(system);
  return `${isSame ? algorithm : `${system} (${algorithm})`}, ${counted(members - spares, "server")}${spares > 0 ? ` and ${counted(spares, "spare")}` : ""}`;
}

// "term 3", or nothing where the real protocol has no terms.
export function termOf(scene: Scene, node: number, time: number): string {
  const { has_terms, members, words } = scene.told;
  return has_terms && node < members ? `${words.term} ${scene.stateOf(node, time).term}` : "";
}

export const withTerm = (words: string, term: string): string => (term === "" ? words : `${words}, ${term}`);

const NAMES_MAX = 3; // in sentences; the picture shows all

// Who leads.
export function situation(scene: Scene, time: number): string {
  const { run, words } = scene.told;
  const leader = scene.leaderAt(time);
  const split = scene.splitAt(time).map((node) => scene.nameOf(node));
  const verb = scene.splitAt(time).some((node) => scene.stateOf(node, time).obstacle === Obstacle.windDown) ? "work" : "lead";
  if (split.length > 1) return `split brain: ${split.length === 2 ? split.join(" and ") : `${split.length} servers`} ${verb}`;
  if (leader !== undefined) return withTerm(`${scene.nameOf(leader)} ${words.leads}`, termOf(scene, leader, time));
  const outage = run.outages.find((one) => one.begin_ns <= time && time <= one.end_ns);
  return `no usable ${words.leader}${outage === undefined ? "" : ` for ${span((time - outage.begin_ns) / 1e9)}`}`;
}

const WORK = new Map([
  [Obstacle.warmUp, { word: "warm-up", remark: "has won, but is still warming up" }],
  [Obstacle.hang, { word: "hangs", remark: "keeps its role, but its work hangs" }],
  [Obstacle.windDown, { word: "wind-down", remark: "has given up its role, but still works" }],
]);

// The words for a server that has the role without work, or works without the role.
export const workOf = ({ obstacle, paused }: ServerState): { word: string; remark: string } | undefined => (paused ? undefined : WORK.get(obstacle));

// Why a server that believes it leads cannot work. Undefined: it can work, or it does not believe so.
export function hindrance(scene: Scene, node: number, time: number): string | undefined {
  const { members, guarded, has_terms, words } = scene.told;
  const state = scene.stateOf(node, time);
  if (!state.serves) return node < members && state.role === Role.leader && state.running && state.paused ? "is frozen" : undefined;
  switch (state.obstacle) {
    case Obstacle.noMajority:
    case Obstacle.noQuorum: return "has no quorum";
    case Obstacle.partitioned: return "is partitioned from most servers";
    case Obstacle.noStore: return `reaches no working ${words.service}`;
    case Obstacle.unhealthy: return "fails its health check";
    case Obstacle.warmUp:
    case Obstacle.hang:
    case Obstacle.windDown: return undefined; // see workOf()
    case Obstacle.none:
      if (!guarded || state.term >= scene.stateOf(scene.leaderAt(time) ?? node, time).term) return undefined;
      return has_terms ? `has an old ${words.term}` : "has a successor";
  }
}

function otherLeaders(scene: Scene, time: number): string[] {
  const { nodes, words } = scene.told;
  const named = [scene.leaderAt(time), ...scene.splitAt(time)]; // by situation()
  return nodes
    .flatMap(({ name }, node) => {
      const work = workOf(scene.stateOf(node, time));
      if (work !== undefined) return [`${name} ${work.remark}.`];
      const why = hindrance(scene, node, time);
      const { serves, running, paused, obstacle } = scene.stateOf(node, time);
      const commitsAlone = [Obstacle.noQuorum, Obstacle.partitioned].includes(obstacle) && scene.splitAt(time).includes(node);
      if (why !== undefined && !commitsAlone) return [`${name} still ${words.leads}, but ${why}.`];
      if (serves && (paused || !running)) return [`${name}'s process is ${running ? "frozen" : "down"}, but clients still go to its machine.`];
      return serves && !named.includes(node) ? [`${name} ${words.leads} too.`] : [];
    })
    .slice(0, NAMES_MAX);
}

function rivalWrites(scene: Scene, time: number): string[] {
  const writes = scene.hasRivalWrites ? scene.rivalWritesAt(time) : [];
  return [true, false].flatMap((accepted) => {
    const counts = new Map<number, number>();
    for (const { node } of writes.filter((one) => one.accepted === accepted)) counts.set(node, (counts.get(node) ?? 0) + 1);
    const parts = [...counts].sort(([a], [b]) => a - b).map(([node, count]) => `${count} by ${scene.nameOf(node)}`);
    return parts.length === 0 ? [] : [`${accepted ? "Writes accepted" : "Writes refused"}: ${parts.slice(0, NAMES_MAX).join(", ")}${parts.length > NAMES_MAX ? " …" : "."}`];
  });
}

// "n1: 8.2 s" for a store that keeps a lease; else nothing.
export function holding(scene: Scene, node: number, time: number): string {
  const { leader, leaseUntil } = scene.stateOf(node, time);
  if (node < scene.told.members || leaseUntil === 0) return "";
  return `${scene.nameOf(leader)}: ${leaseUntil > time ? span((leaseUntil - time) / 1e9) : "expired"}`;
}

// Each leader says how long it counts on its lease. If none does, the store tells.
function leases(scene: Scene, time: number): string[] {
  const { nodes, members, words } = scene.told;
  const known = nodes.map((_, node) => ({ node, ...scene.stateOf(node, time) })).filter((one) => one.leaseUntil > 0);
  const own = known.filter((one) => one.role === Role.leader && one.leaseUntil > time).slice(0, NAMES_MAX);
  const stored = known.filter((one) => one.node >= members).sort((a, b) => b.leaseUntil - a.leaseUntil).slice(0, 1);
  return (own.length > 0 ? own : stored).map(({ leader, leaseUntil }) => `${scene.nameOf(leader)}'s ${words.lease}`
    + (leaseUntil > time ? `: ${span((leaseUntil - time) / 1e9)} left${own.length > 0 ? " to renew it" : ""}.` : " has expired."));
}

// Where members change, the picture alone does not tell which of the dead servers still count.
function deadVoters(scene: Scene, time: number): string[] {
  const { nodes, members } = scene.told;
  const all = nodes.slice(0, members).map(({ name }, node) => ({ name, ...scene.stateOf(node, time) }));
  const voters = all.filter(hasVote);
  const dead = voters.filter((one) => !one.running).map((one) => one.name);
  if (dead.length === 0 || all.every((one) => one.standing === "fixed")) return [];
  return [`${voters.length - dead.length} of ${voters.length} voters ${voters.length - dead.length === 1 ? "is" : "are"} alive.`
    + (dead.length > NAMES_MAX ? "" : ` Down, but not removed: ${dead.join(", ")}.`)];
}

// What situation() leaves out.
export function remarks(scene: Scene, time: number): string {
  return [...otherLeaders(scene, time), ...rivalWrites(scene, time), ...leases(scene, time), ...deadVoters(scene, time)].join(" ");
}

// What happens in an election, for somebody who sees the first one.
export function voting(scene: Scene, ballot: Ballot | undefined): string {
  if (ballot === undefined) return "";
  const { nodes } = scene.told;
  const members = scene.votersAt(ballot.votes[0]?.at ?? 0);
  const name = (node: number): string => nodes[node]?.name ?? "";
  const candidates = [...new Set(ballot.votes.map((vote) => vote.candidate))];
  const support = (node: number): string => {
    const voters = ballot.votes.filter((vote) => vote.candidate === node).map((vote) => name(vote.voter));
    return `${voters.length} of ${members} servers voted for ${name(node)}: ${voters.join(", ")}.`;
  };
  if (ballot.won !== undefined) {
    // "Why?" names only the votes that had arrived when the winner began to lead.
    const spare = ballot.votes.filter((vote) => vote.candidate === ballot.won).length > Math.floor(members / 2) + 1;
    return `${name(ballot.won)} won. ${support(ballot.won)}${spare ? " It led once enough votes had arrived." : ""}`;
  }
  const who = candidates.length === 1 ? `${name(candidates[0] ?? 0)} is a candidate` : `${candidates.length} servers are candidates`;
  return `${who}. ${candidates.map(support).join(" ")}`;
}
