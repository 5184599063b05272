// The page's side of the worker.
import { type PageData, questionOf } from "./data";
import type { Both, Causes, Question, Schema, Told } from "./engine";
import { formsWithSettingsInText } from "./settings";
import type { Request, Response } from "./worker";

type Call = Request extends infer R ? (R extends { id: number } ? Omit<R, "id"> : never) : never;

// Milliseconds that a simulation waits for older work. Most runs are shorter, and a new worker takes about as long.
const PATIENCE = 300;

const resultsOf = ({ run }: Told): string => JSON.stringify([run.trace_hash, run.metrics, run.expectations]);

export class Client {
  shown: Question | undefined; // the runs that the page shows; explain() and draw() are about them
  readonly awake: Promise<unknown>; // until then, the browser needs the page's thread to start the worker

  private readonly waiting = new Map<number, { call: Call; done: (result: Response["result"]) => void; fail: (error: Error) => void }>();
  private last = 0;
  private readonly address: string;
  private worker: Worker;
  private ahead: { question: string; answer: Promise<Both> } | undefined;
  private deadline: ReturnType<typeof setTimeout> | undefined;

  // The engine starts in the background; the first calls wait for it.
  constructor(
    source: string,
    private readonly engine: string,
  ) {
    this.address = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
    this.worker = this.startWorker();
    this.awake = new Promise((done) => this.worker.addEventListener("message", done, { once: true }));
  }

  // If the engine cannot start, the next call reports that.
  private startWorker(): Worker {
    const worker = new Worker(this.address);
    worker.onmessage = (event: MessageEvent<Response>) => {
      const one = this.waiting.get(event.data.id);
      this.waiting.delete(event.data.id);
      if (event.data.failure === undefined) one?.done(event.data.result);
      else one?.fail(new Error(event.data.failure));
    };
    worker.postMessage({ id: 0, what: "start", engine: this.engine } satisfies Request);
    return worker;
  }

  private call(call: Call): Promise<Response["result"]> {
    const id = ++this.last;
    return new Promise((done, fail) => {
      this.waiting.set(id, { call, done, fail });
      this.worker.postMessage({ ...call, id });
    });
  }

  // Ends all work on the runs before call `id`. The engine cannot be interrupted, so this takes a new worker.
  private cancelBefore(id: number): void {
    const older = [...this.waiting].filter(([other, { call }]) => other < id && call.what !== "schema");
    if (older.length === 0) return;
    this.worker.terminate();
    this.worker = this.startWorker();
    for (const [other, { fail }] of older) {
      this.waiting.delete(other);
      fail(new Error("The scenario has changed."));
    }
    for (const [other, { call }] of this.waiting) this.worker.postMessage({ ...call, id: other });
  }

  // Begins a run that simulate() may soon ask for.
  private begin(data: PageData): Promise<Told | undefined> {
    const question = questionOf(data);
    const answer = this.call({ what: "simulate", question }) as Promise<Both>;
    this.ahead = { question: JSON.stringify(question), answer };
    return answer.then(
      ({ main }) => main.told,
      () => undefined,
    );
  }

  // Begins the first run. Its settings move into the text, as far as that does not change the run.
  async prepare(data: PageData): Promise<PageData> {
    const given = { ...data, changes: data.changes.filter(([key]) => key !== "extends") }; // the text contains its bases
    const first = this.begin(given);
    const told = given.changes.length === 0 && given.isStored !== true ? undefined : await first;
    if (told === undefined) return given;
    for (const form of formsWithSettingsInText(given, await this.schema())) {
      if (JSON.stringify(questionOf(form)) === JSON.stringify(questionOf(given))) break;
      const other = await this.begin(form);
      if (other !== undefined && resultsOf(other) === resultsOf(told)) return form;
    }
    return given;
  }

  // Earlier calls that still wait can fail.
  simulate(question: Question): Promise<Both> {
    const { ahead } = this;
    this.ahead = undefined;
    if (ahead?.question === JSON.stringify(question)) return ahead.answer;
    const answer = this.call({ what: "simulate", question }) as Promise<Both>;
    const id = this.last;
    clearTimeout(this.deadline);
    this.deadline = setTimeout(() => this.cancelBefore(id), PATIENCE);
    return answer;
  }
  explain(election: number, inCounterfactual: boolean): Promise<Causes | undefined> {
    return this.call({ what: "explain", shown: this.shown, election, inCounterfactual }) as Promise<Causes | undefined>;
  }
  draw(from: number, to: number, inCounterfactual: boolean): Promise<string | undefined> {
    return this.call({ what: "draw", shown: this.shown, from, to, inCounterfactual }) as Promise<string | undefined>;
  }
  schema(): Promise<Schema> {
    return this.call({ what: "schema" }) as Promise<Schema>;
  }
}
