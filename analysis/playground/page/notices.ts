// The two lines in which the page talks to the visitor.
import { get } from "./controls";
import { withCode } from "./panels";
import { button } from "./stage";

// Stays until the next run. "": there is no problem.
export function showProblem(problem: string): void {
  const line = get("problem", HTMLElement);
  line.replaceChildren(withCode(problem));
  line.hidden = problem === "";
}

// Stays until the visitor closes it. Without parts, it closes.
export function notify(...parts: (string | HTMLElement)[]): void {
  const line = get("notice", HTMLElement);
  line.replaceChildren(...parts, " ", button("Close", () => notify()));
  line.hidden = parts.length === 0;
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
