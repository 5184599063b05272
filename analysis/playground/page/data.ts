// What the file contains besides the program: the scenario, the engine, and all shipped scenarios.
import { counterfactualChanges } from "./edit";
import type { Ask, Question } from "./engine";

export interface PageData {
  name: string; // of the scenario, for the title and for commands
  text: string;
  seed: string; // "": the scenario's own seed
  variant: string;
  changes: [string, string][]; // those of --set
  files: [string, string][]; // path and text of the scenario's samples
  twin: string; // the lines KEY=VALUE of the counterfactual run, as for `why --twin`; links have this name
  from?: number; // the time at which the player begins, in nanoseconds
  isStored?: boolean; // `changes` include those of the run's variant, and would override any other variant
}

export function askOf({ name, text, variant, changes, seed, files }: PageData): Ask {
  return { name, text, variant, changes, seed, files };
}

export function questionOf(data: PageData): Question {
  return { ask: askOf(data), counterfactual: counterfactualChanges(data.twin) };
}

export function textOf(id: string): string {
  return document.getElementById(id)?.textContent ?? "";
}

export function unpack(base64: string, format: CompressionFormat): ReadableStream {
  const packed = atob(base64);
  const bytes = new Uint8Array(packed.length);
  for (let i = 0; i < packed.length; i++) bytes[i] = packed.charCodeAt(i);
  return new Blob([bytes]).stream().pipeThrough(new DecompressionStream(format));
}

export async function loadScenarios(): Promise<Map<string, string>> {
  return new Map((await new Response(unpack(textOf("scenarios"), "gzip")).json()) as [string, string][]);
}

// A page without a scenario, as it comes from the build, plays the quick start.
export async function loadData(): Promise<PageData> {
  const usual = { name: "quickstart", text: "", seed: "", variant: "", changes: [], files: [], twin: "" };
  const given = textOf("scenario").trim();
  if (given !== "") return { ...usual, ...(JSON.parse(given) as Partial<PageData>) };
  return { ...usual, text: (await loadScenarios()).get("quickstart") ?? "" };
}
