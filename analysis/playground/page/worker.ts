// Runs the engine beside the page, so that the page never freezes.
import { unpack } from "./data";
import { type Both, type Causes, Engine, type Question, type Schema } from "./engine";

export type Request =
  | { id: number; what: "start"; engine: string }
  | { id: number; what: "simulate"; question: Question }
  | { id: number; what: "explain"; shown: Question | undefined; election: number; inCounterfactual: boolean }
  | { id: number; what: "draw"; shown: Question | undefined; from: number; to: number; inCounterfactual: boolean }
  | { id: number; what: "schema" };
// The first message says that the worker has got the request `start`.
export type Response = { id: number; result?: Both | Causes | Schema | string | undefined; failure?: string };

let compiled: Promise<WebAssembly.Module> | undefined;
let running: Engine | undefined; // undefined at first, and after a failure

function compile(packed: string): Promise<WebAssembly.Module> {
  const file = new globalThis.Response(unpack(packed, "gzip"), { headers: { "Content-Type": "application/wasm" } });
  return WebAssembly.compileStreaming(file);
}

async function answer(request: Request): Promise<Response["result"]> {
  if (request.what === "start") {
    compiled = compile(request.engine);
    self.postMessage({ id: 0 } satisfies Response);
  }
  if (compiled === undefined) throw new Error("the engine has not started");
  const engine = (running ??= await Engine.start(await compiled));
  // The engine can be new, or hold a run that the page has discarded.
  if ("shown" in request && request.shown !== undefined && !engine.holds(request.shown)) engine.simulate(request.shown);
  switch (request.what) {
    case "start":
      return "";
    case "simulate":
      return engine.simulate(request.question);
    case "explain":
      return engine.explain(request.election, request.inCounterfactual);
    case "draw":
      return engine.draw(request.from, request.to, request.inCounterfactual);
    case "schema":
      return engine.schema();
  }
}

async function respond(request: Request): Promise<void> {
  const response: Response = { id: request.id };
  const moved: ArrayBuffer[] = [];
  try {
    response.result = await answer(request);
    const result = response.result;
    if (typeof result === "object" && "main" in result) moved.push(...Object.values(result.main.rows), ...Object.values(result.counterfactual?.rows ?? {}));
  } catch (error) {
    running = undefined; // it has stopped in the middle of its work
    const reason = error instanceof Error ? error.message : String(error);
    response.failure = error instanceof WebAssembly.RuntimeError ? `The simulator has crashed, which is a bug in Conclave (${reason})` : reason;
  }
  self.postMessage(response, { transfer: moved });
}

// Messages wait for each other, because an engine takes time to start.
let queue = Promise.resolve();
self.onmessage = (event: MessageEvent<Request>) => {
  queue = queue.then(() => respond(event.data));
};
