// The same as clocks.py, with the timers and promises of Node.js.
"use strict";
const conclave = require("conclave");
const { EventEmitter, once } = require("node:events");
const { setTimeout: sleep } = require("node:timers/promises");

/** @type {(host: conclave.Host<{nap: number, mood: string}, {log: string}, object>) => conclave.Node<object>} */
function start(host) {
  const inbox = new EventEmitter();
  async function work() {
    const begun = Date.now();
    await sleep(host.options.nap);
    console.log("slept", new Date().getTime() - begun, performance.now());
    let ticks = 0;
    const ticker = setInterval(() => ++ticks === 5 && process.nextTick(() => inbox.emit("tired")), 100);
    await once(inbox, "tired");
    clearInterval(ticker);
    console.error("gave up");
    if (host.options.mood === "bad") throw new Error("a bad mood");
    host.store({ log: "é".repeat(200_000) });
    host.sendAfterSync(host.id, "Log", { "<b>": [1, { a: null }], log: "é".repeat(200_000) });
    console.log("received", (await once(inbox, "Log"))[0].log.length);
    setTimeout(console.log, 2000, "survived the crash");
  }
  if (host.stored === null) void work();
  else process.stdout.write(`restored ${host.stored.log.length}`);
  return { onMessage: (_from, type, body) => void inbox.emit(type, body), view: () => ({ role: "follower", term: 0 }) };
}

conclave.run({ name: "clocks", messages: ["Log"], options: { nap: "1s", mood: ["good", "bad"] }, invariants: [] }, start);
