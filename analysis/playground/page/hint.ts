// The first words to a visitor. They invite a click only if the scenario leaves the cluster alone.
import type { Scene } from "./scene";
import { span } from "./sentences";
import { button } from "./stage";

// When a run without faults has a leader to click on. Undefined: the run has faults, or never a leader.
export function restingTime(scene: Scene): number | undefined {
  const { run, end_ns, settle_ns } = scene.told;
  if (run.faults.length > 0) return undefined;
  const won = run.elections.flatMap((one) => (one.winner === null || one.decided_ns === null ? [] : [one.decided_ns]));
  // The others have heard of the leader by the next round time.
  const times = won.flatMap((at) => [Math.ceil(at / 1e9 + 0.1) * 1e9, at]);
  return times.find((at) => at < end_ns - settle_ns && scene.leaderAt(at) !== undefined);
}

// `calm` removes the scenario's faults; undefined: the page cannot remove them.
export function hintFor(scene: Scene, calm: (() => void) | undefined): (string | HTMLElement)[] {
  const { run: { faults }, words: { leader } } = scene.told;
  if (restingTime(scene) !== undefined) return [`These servers need exactly one ${leader}. Click on the blue one and kill it. Can the others elect a new one?`];
  if (faults.length === 0) return [];
  const first = span(faults.reduce((soonest, one) => Math.min(soonest, one.begin_ns), Infinity) / 1e9);
  const coming = `This scenario has ${faults.length === 1 ? "one fault of its own," : `${faults.length} faults of its own, the first`} at ${first}. Watch`;
  return calm === undefined ? [`${coming}.`] : [`${coming}, or `, button("remove the faults and try your own", calm)];
}
