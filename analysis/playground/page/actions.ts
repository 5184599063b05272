// What a visitor can do to the cluster. Each action is an entry of `faults:`.
import { Role, type Scene, type ServerState } from "./scene";

// What the visitor chose in the menu.
export interface Given {
  length: string; // how long the fault lasts
  value: string; // in the action's own field
  ways: [string, string][]; // sender and receiver, for each chosen direction
  group: string[]; // names of servers
}

export interface Action {
  words: string; // on the button
  about: string;
  field?: { label: string; value: string }; // for a number that the visitor can change
  needsGroup?: boolean; // works only on some of the servers
  lasts?: boolean; // whether it ends after the chosen time
  entries: (given: Given) => string[]; // without `at` and `for`
}

function memberActions(name: string, { standing }: ServerState): Action[] {
  const about = "An operator asks for this change of the members.";
  const remove = { words: "Remove it", about, entries: () => [`remove_member: ${name}`] };
  if (standing === "fixed") return [];
  if (standing === "voter") return [remove];
  if (standing === "learner") return [{ words: "Give it a vote", about, entries: () => [`promote_member: ${name}`] }, remove];
  return [
    { words: "Add it", about, entries: () => [`add_member: ${name}`] },
    { words: "Add it without a vote", about, entries: () => [`add_member: ${name}, as: learner`] },
  ];
}

// Actions on one server in its present state.
export function serverActions(scene: Scene, node: number, time: number): Action[] {
  const name = scene.selectorOf(node);
  const state = scene.stateOf(node, time);
  const changes = memberActions(name, state);
  if (!state.running && state.standing === "spare") return changes;
  if (!state.running)
    return [{ words: "Start it again", about: "The server starts with what is on its disk.", entries: () => [`restart: ${name}`] }, ...changes];
  const isMember = node < scene.told.members;
  const leads = state.role === Role.leader;
  const { leader } = scene.told.words;
  const actions: Action[] = [
    { words: "Kill it", about: "The process ends at once. It stays down until you start it again.", entries: () => [`kill: ${name}`] },
    { words: "Switch off its machine", about: "It starts again after the chosen time.", lasts: true, entries: () => [`crash: ${name}`] },
    { words: "Freeze it", about: "The process stands still, and does not notice.", lasts: true, entries: () => [`pause: ${name}`] },
    { words: "Isolate it", about: "All messages from and to this server are lost.", lasts: true, entries: () => [`isolate: ${name}`] },
    { words: "Stall its disk", about: "The disk finishes no write.", lasts: true, entries: () => [`disk_stall: ${name}`] },
  ];
  if (isMember && scene.told.can_transfer)
    actions.push(
      leads
        ? { words: "Make it hand over", about: `An operator asks the ${leader} to hand over its leadership.`, entries: () => ["transfer: follower"] }
        : { words: `Make it the ${leader}`, about: `An operator asks the ${leader} to hand over to this server.`, entries: () => [`transfer: ${name}`] },
    );
  actions.push(
    { words: "Move its clock", about: "The time of day jumps. With a minus, it jumps back.", field: { label: "by", value: "5s" },
      entries: ({ value }) => [`clock_jump: ${name}, by: ${value}`] },
    { words: "Make its clock run wrong", about: "Faster from now on; with a minus, slower.", field: { label: "by", value: "-10%" },
      entries: ({ value }) => [`clock_drift: ${name}, to: ${value}`] },
  );
  return [...actions, ...changes];
}

// Actions on the messages between two servers, in the chosen directions.
export const linkActions: Action[] = [
  { words: "Block the link", about: "All messages are lost.", lasts: true, entries: ({ ways }) => ways.map(([from, to]) => `block: {from: ${from}, to: ${to}}`) },
  { words: "Slow it down", about: "Each message takes longer.", lasts: true, field: { label: "Time", value: "200ms" },
    entries: ({ ways, value }) => ways.map(([from, to]) => `latency: ${value}, from: ${from}, to: ${to}`) },
  { words: "Lose messages", about: "Each message is lost with this probability.", lasts: true, field: { label: "Share", value: "50%" },
    entries: ({ ways, value }) => ways.map(([from, to]) => `loss: ${value}, from: ${from}, to: ${to}`) },
  { words: "Hold messages", about: "They wait, and arrive together at the end.", lasts: true,
    entries: ({ ways }) => ways.map(([from, to]) => `hold: {from: ${from}, to: ${to}}`) },
];

// Actions on the chosen servers, or on all of them.
export function clusterActions(scene: Scene): Action[] {
  const { nodes, members } = scene.told;
  const names = nodes.slice(0, members).map((one) => one.name);
  const regions = [...new Set(nodes.map((one) => one.region))].filter((one) => one !== null);
  // Two lists: the chosen servers and the others. Undefined: one of them is empty.
  const sides = (group: string[]): [string, string] | undefined => {
    const others = names.filter((name) => !group.includes(name));
    return group.length === 0 || others.length === 0 ? undefined : [`[${group.join(", ")}]`, `[${others.join(", ")}]`];
  };
  const between = (group: string[], say: (mine: string, others: string) => string): string[] => {
    const both = sides(group);
    return both === undefined ? [] : [say(...both)];
  };
  const of = (group: string[]): string => (sides(group) === undefined ? "" : `, of: [${group.join(", ")}]`);
  return [
    { words: "Split it in two", about: "Two groups of servers do not hear each other.", lasts: true, entries: () => ["partition: halves"] },
    { words: "Partition the chosen servers", about: "They hear only each other.", lasts: true, needsGroup: true,
      entries: ({ group }) => between(group, (mine, others) => `partition: [${mine}, ${others}]`) },
    { words: "Silence the chosen servers", about: "They hear the others, but the others do not hear them.", lasts: true, needsGroup: true,
      entries: ({ group }) => between(group, (mine, others) => `block: {from: ${mine}, to: ${others}}`) },
    { words: "Hold their messages", about: "What the chosen servers send waits, and arrives at the end.", lasts: true, needsGroup: true,
      entries: ({ group }) => between(group, (mine, others) => `hold: {from: ${mine}, to: ${others}}`) },
    ...regions.map((region) => ({ words: `Partition ${region}`, about: "The servers of this region hear only themselves.", lasts: true,
      entries: () => [`partition: [${region}]`] })),
    { words: "Slow network", about: "Each message takes longer.", lasts: true, field: { label: "Time", value: "200ms" },
      entries: ({ value, group }) => [`latency: ${value}${of(group)}`] },
    { words: "Lose messages", about: "Each message is lost with this probability.", lasts: true, field: { label: "Share", value: "50%" },
      entries: ({ value, group }) => [`loss: ${value}${of(group)}`] },
    { words: "Restart one after the other", about: "As for an upgrade. Each server is down for the chosen time.", lasts: true,
      field: { label: "From start to next stop", value: "5s" },
      entries: ({ value, group }) => [`rolling_restart: ${sides(group)?.[0] ?? "all"}, pause_between: ${value}`] },
    { words: "Switch off the machines", about: "They start again after the chosen time.", lasts: true,
      entries: ({ group }) => [`crash: ${sides(group)?.[0] ?? "all"}`] },
  ];
}

// Changes that are worth a look for a counterfactual run of this cluster.
export function counterfactualIdeas(scene: Scene): string[] {
  const name = scene.told.run.algorithm;
  const own = name === "raft" ? ["raft.pre_vote=true", "raft.election_timeout=1s..2s", "raft.timeouts=fixed"] : [];
  const others = ["raft", "bully", "lease"].filter((other) => other !== name).map((other) => `algorithm=${other}`);
  return [...own, ...others, "network.loss=20%", "network.latency=50ms"];
}
