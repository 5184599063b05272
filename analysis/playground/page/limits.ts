// What the page says if it shows only a part of a run.
import type { Told } from "./engine";
import { seconds } from "./panels";

// Two limits are independent: that of a run's events, and that of the records which the animation keeps.
function limitsOf({ run, end_ns, complete_until_ns }: Told, subject: string): string[] {
  const isStopped = run.outcome === "event_limit";
  const stop = `The page stopped ${subject} at ${seconds(run.duration_ns)}, after ${run.events.toLocaleString("en")} events; \`conclave run\` allows more.`;
  const animation = `The animation of ${subject} ends at ${seconds(complete_until_ns)}, but its metrics cover ${seconds(run.duration_ns)}.`;
  const isCut = complete_until_ns < Math.min(end_ns, run.duration_ns);
  return [...(isStopped ? [stop] : []), ...(isCut ? [animation] : [])];
}

// "": the page shows all of both runs.
export function limits(main: Told, counterfactual: Told | undefined): string {
  return [...limitsOf(main, "the run"), ...(counterfactual === undefined ? [] : limitsOf(counterfactual, "the counterfactual run"))].join(" ");
}
