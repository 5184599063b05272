"""A lease on a key that expires, as with SET NX PX in Redis.

    conclave sweep lease-mistakes --program 'python3 my_lease.py' --seeds 1..20
"""

from functools import partial
from typing import Any

import conclave


class Lease(conclave.Node):
    def on_start(self, stored: Any) -> None:
        self.me = f"{self.id}-{self.random.getrandbits(32):x}"  # a restarted process is another owner
        self.stopping = False
        self.set_timer(self.random.uniform(0, self.options["interval"]), self.tick)

    def tick(self) -> None:
        ttl, then = self.options["ttl"], partial(self.on_reply, self.now)
        if self.role == "leader":
            self.request("compare_and_swap", "lock", expect=self.me, value=self.me, ttl=ttl, then=then)
        else:
            self.request("set_if_absent", "lock", value=self.me, ttl=ttl, then=then)
        self.set_timer(self.options["interval"], self.tick)

    def on_reply(self, sent: float, reply: conclave.Reply) -> None:
        if self.stopping or reply.error:
            return
        if reply.ok:
            self.role = "leader"
            # The store began to count after `sent`. The margin covers the drift of both clocks.
            self.hold_until(sent + 0.9 * self.options["ttl"])
        elif reply.value != self.me:
            self.role = "follower"

    def on_stop(self) -> None:
        self.stopping, self.role = True, "follower"  # stop writing first, and then release the key
        self.clear_timer(self.tick)
        self.request("delete_if_equal", "lock", expect=self.me, then=lambda reply: self.exit())


if __name__ == "__main__":
    conclave.run(
        Lease,
        name="my_lease",
        needs="store",
        events=["stop"],
        options={"ttl": "10s", "interval": "2s"},
        patience="ttl",
        drift_bound="5%",
        invariants=["one_leader", "eventual_leader"],
    )
