// Runs an election algorithm in Conclave: `conclave sweep … --program 'node my_raft.js'`.
// Load this module before your code: setTimeout(), Date.now() and Math.random() then belong to the simulated node.
// All times are milliseconds.
"use strict";
const { readSync, writeSync } = require("node:fs");
const { Writable } = require("node:stream");
const { promiseHooks } = require("node:v8");
const { Clock, realSetImmediate } = require("./clock.js");

const ANSWERS = 3; // file descriptor

/**
 * @typedef {"follower" | "pre_candidate" | "candidate" | "leader"} Role
 *
 * @typedef {object} View
 * @property {Role} role
 * @property {number} [term] Leave it out if the code has no terms.
 * @property {string | null} [leader]
 * @property {string | null} [vote]
 * @property {number} [until] The code looks at its clock before each write, and does not write from this
 *   performance.now() on.
 * @property {"higher_term" | "lost_quorum" | "lease_expired" | "transfer" | "stop"} [reason] Why it stopped leading;
 *   "transfer" also marks a candidate whom its leader has asked.
 * @property {number} [lastIndex] The end of the log, if `reports` names "log".
 * @property {number} [lastTerm]
 * @property {number} [commitIndex] The last entry that is known to be committed, if `events` names "write". Then the
 *   end of the log is required, too.
 * @property {number} [commitTerm]
 *
 * @typedef {object} Request
 * @property {"get" | "set" | "set_if_absent" | "compare_and_swap" | "delete" | "delete_if_equal"} op
 * @property {string} key
 * @property {unknown} [value]
 * @property {unknown} [expect]
 * @property {number} [version]
 * @property {number} [ttl]
 *
 * @typedef {object} Reply `value`, `version` and `ttl` describe the key after the operation.
 * @property {boolean} ok
 * @property {unknown} [value]
 * @property {number} [version]
 * @property {number} [ttl]
 * @property {"unavailable"} [error] The outcome is unknown.
 *
 * @typedef {object} Hello The first line of the protocol.
 * @property {string} name
 * @property {string[]} [messages]
 * @property {string[]} invariants
 * @property {"none" | "fencing" | "quorum"} [guard]
 * @property {string[]} [heartbeats]
 * @property {Record<string, boolean | number | string | string[]>} [options] The default gives the type:
 *   true, 3, "50ms", "150ms..300ms" or ["first", "second"].
 * @property {string} [patience]
 * @property {string[]} [assumes]
 * @property {"majority" | "store" | "nobody"} [needs]
 * @property {("synced" | "disconnect" | "stop" | "end" | "campaign" | "transfer" | "forget_leader" | "write")[]} [events]
 * @property {string} [drift_bound]
 * @property {("term" | "vote" | "log")[]} [initial]
 * @property {("term" | "vote" | "log")[]} [reports]
 * @property {Record<string, string>} [aliases]
 * @property {("ranks" | "topology")[]} [knows]
 */

/**
 * What a node knows and can do.
 * @template Options, Stored, Body
 * @typedef {object} Host
 * @property {string} id
 * @property {string[]} nodes
 * @property {string[]} peers All nodes but this one.
 * @property {number} [rank] From 1 to n, by `cluster.priorities` and then by number; n is the highest. This and the
 *   next exist only if `knows` names "ranks".
 * @property {(node: string) => number} [rankOf]
 * @property {string[]} [neighbours] The nodes to which this one may send. This and the next exist only if `knows` names
 *   "topology".
 * @property {number} [diameter]
 * @property {Options} options
 * @property {Stored | null} stored The last state that had reached the disk when the node started.
 * @property {{term: number, vote?: string, log: number[]}} initial What to begin with if nothing is stored. `log` has
 *   the term of each entry.
 * @property {boolean} mayCampaign False: begin no election at the start or after a timeout; wait for onCampaign().
 * @property {(state: Stored) => void} store Begins to replace the durable state.
 * @property {(to: string, type: string, body: Body) => void} send Sends at once, even if the disk is busy.
 * @property {(to: string, type: string, body: Body) => void} sendAfterSync Sends when everything is durable that
 *   the node has stored until the end of this event.
 * @property {(request: Request) => Promise<Reply>} request Asks the store. The reply may never come.
 * @property {() => void} exit The node's process ends after this event.
 */

/**
 * One life of one node. After a crash, Conclave asks for a new object.
 * @template Body
 * @typedef {object} Node
 * @property {(from: string, type: string, body: Body) => void | Promise<void>} [onMessage]
 * @property {(count: number) => void | Promise<void>} [onSynced] The states of the first `count` events that called
 *   store() are durable. This and the next seven are called only if `events` names them.
 * @property {(peer: string) => void | Promise<void>} [onDisconnect] The connection to a node, or to "store", has
 *   closed, or was refused.
 * @property {() => void | Promise<void>} [onStop] The node is asked to shut down. Call exit() when it is ready.
 * @property {() => void} [onEnd] This life is over. Free what it holds; nothing else has an effect.
 * @property {() => void | Promise<void>} [onCampaign] Begin an election now. A leader never gets this event.
 * @property {(to: string) => void | Promise<void>} [onTransfer] Hand the leadership over to this node.
 * @property {() => void | Promise<void>} [onForgetLeader] Follow nobody for now.
 * @property {() => number | null | Promise<number | null>} [onWrite] Append a client's write to the log, and return
 *   its index; null refuses it. The client has its acknowledgement when `commitIndex` reaches that index.
 * @property {() => View} view Conclave checks this after each event.
 */

/** @type {(descriptor: number, data: Uint8Array) => void} */
function writeAll(descriptor, data) {
  for (let done = 0; done < data.length; ) done += writeSync(descriptor, data, done);
}

/** @param {string} line */
function answer(line) {
  const done = writeSync(ANSWERS, line);
  // A pipe takes 512 bytes in one piece.
  if (line.length > 128 && done < Buffer.byteLength(line)) writeAll(ANSWERS, Buffer.from(line).subarray(done));
}

let input = Buffer.alloc(1 << 16);

/** Only one line is under way at a time. Returns "" at the end. */
function readLine() {
  for (let length = 0; ; ) {
    if (length === input.length) input = Buffer.concat([input], 2 * length);
    const got = readSync(0, input, length, input.length - length, null);
    if (got === 0) return "";
    length += got;
    if (input[length - 1] === 10) return input.toString(undefined, 0, length);
  }
}

/** Node.js would queue output when the pipe is full, and the trace would show it at a later event. */
function printAtOnce() {
  const value = new Writable({
    write(data, _encoding, done) {
      writeAll(1, data);
      done();
    },
  });
  Object.defineProperties(process, { stdout: { value }, stderr: { value } });
}

/** A turn of the event loop costs more than most events. So we take turns only once the code has deferred work. */
let defers = false;

function watchForDeferredWork() {
  const stop = promiseHooks.onInit(() => {
    defers = true;
    stop();
  });
  /** @type {ProxyHandler<(callback: () => void) => void>} */
  const notice = {
    apply(real, self, values) {
      defers = true;
      Reflect.apply(real, self, values);
    },
  };
  process.nextTick = /** @type {typeof process.nextTick} */ (new Proxy(process.nextTick, notice));
  globalThis.queueMicrotask = new Proxy(queueMicrotask, notice);
}

/** @param {number | undefined} ms */
const nanoseconds = (ms) => (ms === undefined ? undefined : Math.max(0, Math.round(ms * 1e6)));

/** @type {(method: string) => never} */
function lacks(method)
{
    throw new TypeError(`the node needs ${method}()`);
}

/**
 * @typedef {{node: string, nodes: string[], ranks?: number[], neighbours?: string[], diameter?: number}} Place
 */

/**
 * What `knows` adds to a host.
 * @param {Place} start
 */
function knowledge({ node, nodes, ranks, neighbours, diameter }) {
  const topology = neighbours === undefined ? {} : { neighbours, diameter };
  if (ranks === undefined) return topology;
  const names = [...nodes]; // the code may reorder its own list
  /** @param {string} other */
  function rankOf(other) {
    const rank = ranks?.[names.indexOf(other)];
    if (rank === undefined) throw new RangeError(`${other} is no member`);
    return rank;
  }
  return { ...topology, rank: names.includes(node) ? rankOf(node) : undefined, rankOf };
}

/** @template Options, Stored, Body */
class Life {
  outbox = "";
  stored = "";
  /** @type {Partial<View>} */
  shown = {};
  /** @type {object[]} */
  requests = [];
  /** @type {Map<number, (reply: Reply) => void>} */
  waiting = new Map();
  lastRequest = 0;
  exits = false;
  reportsLog = false;
  takesWrites = false;
  /** @type {{id: number, index: number | null}[]} */
  writes = [];

  /**
   * @param {Place & {now: number, wall_offset?: number, seed: number, options: Options,
   *   stored: Stored | null, initial?: {term: number, vote?: string, log: number[]}, campaigns?: string}} event
   * @param {(host: Host<Options, Stored, Body>) => Node<Body>} start
   */
  constructor(event, start) {
    this.clock = new Clock(event.seed);
    this.enter(event);
    this.node = start({
        id : event.node,
        nodes : event.nodes,
        peers : event.nodes.filter((node) => node !== event.node),
        ...knowledge(event),
        options : event.options,
        stored : event.stored,
        initial : event.initial ?? {term : 0, log : []},
        mayCampaign : event.campaigns !== "manual",
        store : (state) => {
            if (state === null || state === undefined)
                throw new TypeError("cannot store null; store {} instead");
            this.stored = `,"store":${JSON.stringify(state)}`;
        },
        send : (to, type, body) => this.post({to, type, body}),
        sendAfterSync : (to, type, body) => this.post({to, type, body, after_sync : true}),
        request : ({ttl, ...request}) => new Promise((resolve) => {
            this.requests.push({id : ++this.lastRequest, ...request, ttl : nanoseconds(ttl)});
            this.waiting.set(this.lastRequest, resolve);
        }),
        exit : () => { this.exits = true; },
    });
  }

  /** @param {{now: number, wall_offset?: number}} event */
  enter(event) {
    this.clock.now = event.now;
    this.clock.wallOffset = event.wall_offset ?? 0;
    this.clock.enter();
  }

  /** @param {object} message */
  post(message) {
    this.outbox += (this.outbox === "" ? "" : ",") + JSON.stringify(message);
  }

  /**
   * @param {{event: string, from: string, type: string, body: Body, count: number, peer: string, to: string,
   *   id: number}} event
   */
  handle(event) {
    const node = this.node;
    if (event.event === "message")
        void (node.onMessage ?? lacks("onMessage")).call(node, event.from, event.type, event.body);
    else if (event.event === "campaign")
        void (node.onCampaign ?? lacks("onCampaign")).call(node);
    else if (event.event === "transfer")
        void (node.onTransfer ?? lacks("onTransfer")).call(node, event.to);
    else if (event.event === "forget_leader")
        void (node.onForgetLeader ?? lacks("onForgetLeader")).call(node);
    else if (event.event === "write")
        this.answerWrite(event.id, (node.onWrite ?? lacks("onWrite")).call(node));
    else if (event.event === "wake")
        this.clock.timers[0]?.fire();
    else if (event.event === "reply") this.takeReply(/** @type {Reply & {id: number}} */ (event.body));
    else if (event.event === "synced") void node.onSynced?.(event.count);
    else if (event.event === "disconnect") void node.onDisconnect?.(event.peer);
    else if (event.event === "end") node.onEnd?.();
    else if (event.event === "stop" && node.onStop !== undefined) void node.onStop();
    else if (event.event === "stop") this.exits = true;
  }

  /**
   * @param {number} id
   * @param {number | null | Promise<number | null>} index
   */
  answerWrite(id, index) {
    if (index instanceof Promise) void index.then((known) => this.writes.push({ id, index: known }));
    else this.writes.push({ id, index });
  }

  /** @param {Reply & {id: number}} body */
  takeReply({ id, ...reply }) {
    if (reply.ttl !== undefined) reply.ttl /= 1e6;
    this.waiting.get(id)?.(reply);
    this.waiting.delete(id);
  }

  answer() {
      const view = this.node.view();
      const {role, term, leader, vote, until, reason} = view;
      const {lastIndex, lastTerm} = this.reportsLog ? view : /** @type {Partial<View>} */ ({});
      const {commitIndex, commitTerm} = this.takesWrites ? view : /** @type {Partial<View>} */ ({});
      const before = this.shown;
      let line = `{"wake":${this.clock.timers[0]?.due ?? null}${this.stored}`;
      const same = role === before.role && term === before.term && leader === before.leader
                   && vote === before.vote;
      const sameLog = lastIndex === before.lastIndex && lastTerm === before.lastTerm
                      && commitIndex === before.commitIndex && commitTerm === before.commitTerm;
      if (!same || !sameLog || until !== before.until) {
          this.shown = {role, term, leader, vote, until, lastIndex, lastTerm, commitIndex, commitTerm};
          const log = {last_index : lastIndex, last_term : lastTerm, commit_index : commitIndex, commit_term : commitTerm};
          line += `,"view":${
              JSON.stringify(
                  {role, term, leader, vote, until : nanoseconds(until), reason, ...log})}`;
      }
    if (this.requests.length > 0) line += `,"requests":${JSON.stringify(this.requests.splice(0))}`;
    if (this.writes.length > 0) line += `,"writes":${JSON.stringify(this.writes.splice(0))}`;
    if (this.exits) line += ',"exit":true';
    if (this.outbox !== "") line += `,"send":[${this.outbox}]`;
    this.outbox = this.stored = "";
    answer(line + "}\n");
  }
}

/** @param {number | number[]} ns */
const milliseconds = (ns) => (Array.isArray(ns) ? ns.map((end) => end / 1e6) : ns / 1e6);

/**
 * Serves Conclave until it ends.
 * @template Options, Stored, Body
 * @param {Hello} hello
 * @param {(host: Host<Options, Stored, Body>) => Node<Body>} start Makes a node, at each of its starts.
 */
function run(hello, start) {
  if (process.env.CONCLAVE_PROTOCOL === undefined) {
    console.error(`Start it with: conclave run swarm --program 'node ${process.argv[1]}'`);
    process.exit(1);
  }
  /** @type {Map<string, Life<Options, Stored, Body>>} */
  const lives = new Map();

  /** @param {Life<Options, Stored, Body>} [life] whose answer is due */
  function serve(life) {
    do {
      life?.answer();
      const line = readLine();
      if (line === "") process.exit(0);
      const event = JSON.parse(line);
      if (event.event === "start") {
        for (const [name, preset] of Object.entries(hello.options ?? {}))
          if (typeof preset === "string") event.options[name] = milliseconds(event.options[name]);
        const born = new Life(event, start);
        born.takesWrites = hello.events?.includes("write") ?? false;
        born.reportsLog = born.takesWrites || (hello.reports?.includes("log") ?? false);
        lives.set(event.node, born);
      }
      life = lives.get(event.node);
      life?.enter(event);
      life?.handle(event);
    } while (!defers);
    realSetImmediate(serve, life);
  }

  realSetImmediate(() => {
    process.on("uncaughtException", (error) => {
      console.error(error);
      answer(JSON.stringify({ error: String(error) }) + "\n");
      process.exit(1);
    });
    answer(JSON.stringify({ protocol: 1, ...hello }) + "\n");
    serve();
  });
}

printAtOnce();
watchForDeferredWork();

module.exports = { run };
