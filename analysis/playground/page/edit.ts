// Changes of the scenario's text, and the notation of times and settings.

export interface TextChange {
  from: number;
  to: number;
  insert: string;
}

// A time for the text: the next whole millisecond; or the next microsecond if `fine`.
export function instant(nanoseconds: number, fine = false): string {
  const digits = fine ? 6 : 3;
  const unit = 10 ** (9 - digits);
  const whole = Math.ceil(nanoseconds / unit - 1e-9);
  const text = (whole / 10 ** digits).toFixed(digits);
  return `${text.replace(/\.?0+$/, "")}s`;
}

// The changes of a counterfactual: a line `KEY=VALUE` for each.
export function counterfactualChanges(lines: string): [string, string][] {
  return lines.split("\n").filter((line) => line.includes("=")).map((line) => {
    const equals = line.indexOf("=");
    return [line.slice(0, equals).trim(), line.slice(equals + 1).trim()];
  });
}

// What is wrong with the lines of a counterfactual run, or "".
export function counterfactualError(lines: string): string {
  const wrong = lines.split("\n").map((line) => line.trim()).find((line) => line !== "" && !/^[^=:#]+=|^#[^=]*$/.test(line));
  if (wrong !== undefined) return `“${wrong}” is not a setting. Write KEY=VALUE, such as raft.pre_vote=true.`;
  return counterfactualChanges(lines).some(([key]) => key === "extends") ? "This page cannot read the files that “extends” names." : "";
}

// What distinguishes a run from the scenario's text.
export function runLabel(variant: string, changes: [string, string][]): string {
  const parts = [...(variant === "" ? [] : [variant]), ...changes.map((change) => change.join("="))];
  return parts.length === 0 ? "as written" : parts.join(", ");
}

export function counterfactualName(lines: string): string {
  return counterfactualChanges(lines).map((change) => change.join("=")).join(", ");
}
