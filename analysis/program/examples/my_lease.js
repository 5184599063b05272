// A lease on a key that expires, as with SET NX PX in Redis.
//
//     conclave sweep lease-mistakes --program 'node my_lease.js' --seeds 1..20
"use strict";
const conclave = require("conclave");

/** @type {(host: conclave.Host<{ttl: number, interval: number}, never, never>) => conclave.Node<never>} */
function start(host) {
  const { ttl, interval } = host.options;
  const me = `${host.id}-${Math.random().toString(16).slice(2)}`; // a restarted process is another owner
  let holds = false;
  let stopping = false;
  let until = 0;
  let timer = setTimeout(() => void tick(), Math.random() * interval);

  async function tick() {
    const sent = performance.now();
    timer = setTimeout(() => void tick(), interval);
    const reply = await host.request(
      holds
        ? { op: "compare_and_swap", key: "lock", expect: me, value: me, ttl }
        : { op: "set_if_absent", key: "lock", value: me, ttl },
    );
    if (stopping || reply.error !== undefined) return;
    holds = reply.value === me;
    // The store began to count after `sent`. The margin covers the drift of both clocks.
    if (reply.ok) until = sent + 0.9 * ttl;
  }

  return {
    view: () => ({ role: holds ? "leader" : "follower", until }),
    async onStop() {
      stopping = true;
      holds = false; // stop writing first, and then release the key
      clearTimeout(timer);
      await host.request({ op: "delete_if_equal", key: "lock", expect: me });
      host.exit();
    },
  };
}

conclave.run(
  {
    name: "my_lease",
    needs: "store",
    events: ["stop"],
    options: { ttl: "10s", interval: "2s" },
    patience: "ttl",
    drift_bound: "5%",
    invariants: ["one_leader", "eventual_leader"],
  },
  start,
);
