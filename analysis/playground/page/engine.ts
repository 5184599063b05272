// Calls the engine, which is WebAssembly. Works in a worker and in node.
import { System, type Files } from "./wasi";

export interface ScenarioError {
  file: string;
  line: number; // from 1; 0: unknown
  column: number;
  message: string;
  suggestion: string | null;
}

export interface Election {
  number: number;
  trigger: string;
  outcome: string;
  winner: string | null;
  term: number;
  vacant_ns: number | null; // when the leader was lost
  started_ns: number;
  decided_ns: number | null;
}
export interface Fault {
  kind: string;
  target: string;
  begin_ns: number;
  end_ns: number;
}
export interface Span {
  begin_ns: number;
  end_ns: number;
}
export interface Outage {
  number: number;
  cause: string;
  begin_ns: number;
  end_ns: number;
}

// What `conclave run --json` prints.
export interface RunResult {
  trace_hash: string;
  algorithm: string;
  seed: string; // a number would round large seeds
  outcome: string;
  duration_ns: number; // until the run ended, for whatever reason
  events: number;
  messages: number;
  faults: Fault[];
  elections: Election[];
  outages: Outage[];
  metrics: Record<string, unknown>;
  expectations: { text: string; passed: boolean | null; value: number | null }[];
}

export interface Told {
  title: string;
  about: string;
  algorithm: string;
  system: string; // or ""
  end_ns: number;
  settle_ns: number;
  complete_until_ns: number;
  members: number; // with the spares
  spares: number;
  guarded: boolean; // something refuses the stale writes
  can_transfer: boolean; // the algorithm obeys the fault `transfer`
  has_terms: boolean; // false: the real protocol has none, and the model's terms only number the leaders
  overlaps: Span[]; // the times in which two leaders can write
  variants: string[];
  nodes: { name: string; region: string | null }[];
  messages: { name: string; for_election: boolean }[];
  timers: string[];
  words: { leader: string; follower: string; term: string; leads: string; service: string; lease: string }; // what the system calls them
  warnings: string; // as `conclave check` prints them
  happenings: { at_ns: number; text: string; leader: string | null; begins_storm: boolean }[]; // `leader`: who becomes leader here
  summary: string; // what `conclave run --all` appends
  run: RunResult;
}

export const hasServices = ({ nodes, members }: Told): boolean => nodes.length > members;
export const IGNORE_STORE = "ignore_store"; // a key of the scenario

export interface Ask {
  name: string;
  text: string;
  variant: string;
  changes: [string, string][];
  seed: string; // "": the scenario's own seed
  files: [string, string][];
}

// A run, and the further changes of its counterfactual run, if it has one.
export interface Question {
  ask: Ask;
  counterfactual: [string, string][];
}

// The rows that scene.h declares.
export type Rows = Record<(typeof ROWS)[number][0], ArrayBuffer>;

export interface Answer {
  errors: ScenarioError[];
  told: Told | undefined;
  rows: Rows;
}

// What becomes of an election in the counterfactual run. 0: the election is not in this run.
export interface Pair {
  change: "same" | "moves" | "vanishes" | "appears";
  here: number;
  there: number;
}

export interface Both {
  main: Answer;
  counterfactual: Answer | undefined;
  pairs: Pair[];
}

export interface Schema {
  properties?: Record<string, Schema>;
  items?: Schema;
  anyOf?: Schema[];
  oneOf?: Schema[];
  enum?: unknown[];
  $ref?: string;
  $defs?: Record<string, Schema>;
  description?: string;
}

export interface Causes {
  cause: string;
  about: string;
  backwards: { at_ns: number; text: string }[];
}

interface Exports extends WebAssembly.Exports {
  memory: WebAssembly.Memory;
  _initialize(): void;
  engine_start(): void;
  memory_take(size: number): number;
  memory_free(at: number): void;
  run_open(name: number, text: number, variant: number, changes: number, count: number, hasSeed: number,
    seed: bigint, eventsMax: number): number;
  run_close(run: number): void;
  run_tell(run: number): number;
  run_explain(run: number, election: number): number;
  run_draw(run: number, from: number, to: number): number;
  language_schema(): number;
  language_names(): number;
  run_compare(here: number, there: number): number;
}

// Each kind of rows, and the size of a row in bytes.
const ROWS = [["time", 8], ["flight", 32], ["vote", 24], ["write", 16], ["state", 56], ["link", 24]] as const;
export const EVENTS_MAX = 5_000_000; // an endless storm ends here

// What a simulation holds in the engine's memory.
interface Held {
  question: string; // as JSON
  runs: number[]; // the run, and its counterfactual run
  words: number[]; // texts that the runs point into
}

export class Engine {
  private shown: Held = { question: "", runs: [], words: [] }; // of the last scenario without an error

  private constructor(private readonly wasm: Exports, private readonly system: System) {}

  static async start(module: WebAssembly.Module): Promise<Engine> {
    const system = new System(new Map());
    const instance = await WebAssembly.instantiate(module, { wasi_snapshot_preview1: system.imports() });
    const wasm = instance.exports as Exports;
    system.memory = wasm.memory;
    wasm._initialize();
    wasm.engine_start();
    return new Engine(wasm, system);
  }

  private give(text: string): number {
    const bytes = new TextEncoder().encode(`${text}\0`);
    const at = this.wasm.memory_take(bytes.length);
    new Uint8Array(this.wasm.memory.buffer, at, bytes.length).set(bytes);
    return at;
  }

  private taken(at: number): string | undefined {
    if (at === 0) return undefined;
    const bytes = new Uint8Array(this.wasm.memory.buffer, at);
    return new TextDecoder().decode(bytes.subarray(0, bytes.indexOf(0)));
  }

  private rowsOf(run: number): Rows {
    const call = (name: string): number => (this.wasm[name] as (run: number) => number)(run);
    const rows = ROWS.map(([what, size]) => {
      const at = call(`run_${what}s`);
      return [what, this.wasm.memory.buffer.slice(at, at + call(`run_${what}_count`) * size)];
    });
    return Object.fromEntries(rows) as Rows;
  }

  private open(ask: Ask, held: Held): Answer {
    const words = [ask.name, ask.text, ask.variant, ask.changes.flat().join("\0")].map((word) => this.give(word));
    held.words.push(...words);
    const [name = 0, text = 0, variant = 0, changes = 0] = words;
    const seed = ask.seed === "" ? 0n : BigInt(ask.seed);
    const run = this.wasm.run_open(name, text, variant, changes, ask.changes.length, ask.seed === "" ? 0 : 1, seed, EVENTS_MAX);
    if (run !== 0) held.runs.push(run);
    const json = run === 0 ? undefined : this.taken(this.wasm.run_tell(run));
    if (json === undefined) throw new Error("The run needs more memory than a web page has.");
    const told = JSON.parse(json.replace(/("seed": ?)(\d+)/g, '$1"$2"')) as Told & { errors?: ScenarioError[] };
    return { errors: told.errors ?? [], told: told.errors === undefined ? told : undefined, rows: this.rowsOf(run) };
  }

  private release({ runs, words }: Held): void {
    for (const run of runs) this.wasm.run_close(run);
    for (const word of words) this.wasm.memory_free(word);
  }

  holds(question: Question): boolean {
    return this.shown.question === JSON.stringify(question);
  }

  // Runs a scenario, and its counterfactual run if it has one. Keeps the runs for the other functions;
  // but if the scenario has an error, the earlier runs stay. After an exception, the engine takes no more calls.
  simulate(question: Question): Both {
    const { ask } = question;
    this.system.files = new Map(ask.files) satisfies Files;
    const held: Held = { question: JSON.stringify(question), runs: [], words: [] };
    const main = this.open(ask, held);
    if (main.told === undefined) {
      this.release(held);
      return { main, counterfactual: undefined, pairs: [] };
    }
    this.release(this.shown);
    this.shown = held;
    // As in a sweep, an algorithm without a store ignores the faults of the store.
    const forStore: Ask["changes"] = hasServices(main.told) ? [[IGNORE_STORE, "true"]] : [];
    const changes = [...ask.changes, ...forStore, ...question.counterfactual];
    const counterfactual = question.counterfactual.length === 0 ? undefined : this.open({ ...ask, changes }, held);
    if (counterfactual?.told === undefined) return { main, counterfactual, pairs: [] };
    const pairs = this.taken(this.wasm.run_compare(held.runs[0] ?? 0, held.runs[1] ?? 0));
    return { main, counterfactual, pairs: JSON.parse(pairs ?? "[]") as Pair[] };
  }

  explain(election: number, inCounterfactual: boolean): Causes | undefined {
    const json = this.taken(this.wasm.run_explain(this.shown.runs[inCounterfactual ? 1 : 0] ?? 0, election));
    return json === undefined ? undefined : (JSON.parse(json) as Causes);
  }

  draw(from: number, to: number, inCounterfactual: boolean): string | undefined {
    return this.taken(this.wasm.run_draw(this.shown.runs[inCounterfactual ? 1 : 0] ?? 0, from, to));
  }

  // The JSON schema, and in it the names of algorithms and systems.
  schema(): Schema {
    const schema = JSON.parse(this.taken(this.wasm.language_schema()) ?? "{}") as Schema;
    const names = JSON.parse(this.taken(this.wasm.language_names()) ?? "{}") as Record<string, string[]>;
    for (const [key, words] of Object.entries(names)) Object.assign(schema.properties?.[key] ?? {}, { enum: words });
    return schema;
  }
}
