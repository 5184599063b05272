// The page's side of the worker.
import { askOf, type PageData } from "./data";
import { counterfactualChanges } from "./edit";
import type { Ask, Both, Causes, Schema } from "./engine";
import { withFaultsInText } from "./faults";
import type { Request, Response } from "./worker";

type Call = Request extends infer R ? (R extends { id: number } ? Omit<R, "id"> : never) : never;

export class Client {
  private readonly waiting = new Map<number, { done: (result: Response["result"]) => void; fail: (error: Error) => void }>();
  private last = 0;

  private readonly worker: Worker;
  readonly awake: Promise<unknown>; // until then, the browser needs the page's thread to start the worker
  private ahead: { question: string; answer: Promise<Both> } | undefined;

  // The engine starts in the background; the first calls wait for it.
  constructor(source: string, engine: string) {
    const address = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
    this.worker = new Worker(address);
    this.awake = new Promise((done, fail) => this.waiting.set(0, { done, fail }));
    this.worker.onmessage = (event: MessageEvent<Response>) => {
      const one = this.waiting.get(event.data.id);
      this.waiting.delete(event.data.id);
      if (event.data.failure === undefined) one?.done(event.data.result);
      else one?.fail(new Error(event.data.failure));
    };
    this.call({ what: "start", engine }).catch(() => undefined); // the next call reports the same failure
  }

  private call(call: Call): Promise<Response["result"]> {
    const id = ++this.last;
    return new Promise((done, fail) => {
      this.waiting.set(id, { done, fail });
      this.worker.postMessage({ ...call, id });
    });
  }

  // Begins a run that simulate() will soon ask for, and gives its trace hash.
  private begin(data: PageData): Promise<string | undefined> {
    const [ask, counterfactual] = [askOf(data), counterfactualChanges(data.twin)];
    const answer = this.call({ what: "simulate", ask, counterfactual }) as Promise<Both>;
    this.ahead = { question: JSON.stringify([ask, counterfactual]), answer };
    return answer.then(({ main }) => main.told?.run.trace_hash, () => undefined);
  }
  // Begins the first run. Its faults move from the settings into the text, unless that would change the run.
  async prepare(given: PageData): Promise<PageData> {
    const hash = this.begin(given);
    const moved = { ...given, ...withFaultsInText(given) };
    return moved.text !== given.text && (await hash) === (await this.begin(moved)) ? moved : given;
  }
  simulate(ask: Ask, counterfactual: [string, string][]): Promise<Both> {
    const { ahead } = this;
    this.ahead = undefined;
    if (ahead?.question === JSON.stringify([ask, counterfactual])) return ahead.answer;
    return this.call({ what: "simulate", ask, counterfactual }) as Promise<Both>;
  }
  explain(election: number, inCounterfactual: boolean): Promise<Causes | undefined> {
    return this.call({ what: "explain", election, inCounterfactual }) as Promise<Causes | undefined>;
  }
  draw(from: number, to: number, inCounterfactual: boolean): Promise<string | undefined> {
    return this.call({ what: "draw", from, to, inCounterfactual }) as Promise<string | undefined>;
  }
  schema(): Promise<Schema> {
    return this.call({ what: "schema" }) as Promise<Schema>;
  }
}
