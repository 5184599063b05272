"""A lease on a key that expires in the store. See reference.py."""

from functools import partial
from typing import Any

import conclave
import reference

BUGS = {
    "no_deadline": "holder-cut-off",
    "deadline_after_expiry": "holder-cut-off",
    "deadline_counts_from_reply": "late-reply",
    "deadline_on_wall_clock": "clock-jumps-back",
    "expiry_on_wall_clock": "clock-jumps-forward",
    "renews_without_check": "paused-holder",
    "never_renews": "holder-keeps-it",
    "key_never_expires": "holder-crashes",
    "acquires_in_two_steps": "simultaneous-requests",
    "releases_without_check": "late-release",
    "leads_while_releasing": "release-ends-leadership",
    "leads_after_restart": "holder-restarts",
    "leads_when_it_reads_its_name": "late-read",
    "gives_up_without_reply": "store-away",
}
CHOICES = ["exits_on_loss", "never_releases", "node_is_owner", "renews_by_version", "reads_first", "short_deadline", "rare_renewals"]


class Lease(reference.Reference):
    def on_start(self, stored: Any) -> None:
        self.ttl: float = self.options["ttl"]
        is_named_by_node = self.has("node_is_owner") or self.has("leads_when_it_reads_its_name")
        self.owner = self.id if is_named_by_node else f"{self.id}-{self.random.getrandbits(32):x}"
        self.version: int | None = None
        self.is_stopping = self.awaits_reply = False
        if stored and self.has("leads_after_restart"):
            self.hold(self.now)
        self.set_timer(self.random.uniform(0, self.ttl / 5), self.tick)

    def tick(self) -> None:
        if self.awaits_reply and self.has("gives_up_without_reply"):
            return
        self.awaits_reply = True
        self.set_timer(self.ttl * (0.4 if self.has("rare_renewals") else 0.2), self.tick)
        reads = ("reads_first", "node_is_owner", "acquires_in_two_steps", "expiry_on_wall_clock", "leads_when_it_reads_its_name")
        if self.role == "leader":
            self.renew()
        elif any(map(self.has, reads)):
            self.request("get", "lock", then=self.on_read)
        else:
            self.write("set_if_absent")

    def write(self, op: conclave.Operation, **condition: Any) -> None:
        self.request(op, "lock", value=self.owner, ttl=None if self.has("key_never_expires") else self.ttl,
                     then=partial(self.on_written, self.now), **condition)
        if self.role == "leader" and self.has("expiry_on_wall_clock"):
            self.request("set", "expiry", value=self.wall + self.ttl)

    def renew(self) -> None:
        if self.has("renews_without_check"):
            self.write("set")
        elif self.has("renews_by_version"):
            self.write("compare_and_swap", version=self.version)
        elif not self.has("never_renews"):
            self.write("compare_and_swap", expect=self.owner)

    def on_read(self, lock: conclave.Reply) -> None:
        if self.is_stopping or lock.error:
            return
        if lock.value == self.owner:
            if self.has("leads_when_it_reads_its_name"):
                self.hold(self.now)
            self.write("compare_and_swap", expect=self.owner)
        elif not lock.ok:
            self.write("set" if self.has("acquires_in_two_steps") else "set_if_absent")
        elif self.has("expiry_on_wall_clock"):
            self.request("get", "expiry", then=lambda expiry: self.write("set") if expiry.ok and expiry.value < self.wall else None)

    def on_written(self, sent: float, reply: conclave.Reply) -> None:
        self.awaits_reply = False
        if self.is_stopping or reply.error:
            return
        if reply.ok:
            self.version = reply.version
            self.hold(self.now if self.has("deadline_counts_from_reply") else sent)
        elif reply.value != self.owner:
            self.lose()

    def hold(self, since: float) -> None:
        share = 1.5 if self.has("deadline_after_expiry") else 0.5 if self.has("short_deadline") else 0.9
        deadline = since + share * self.ttl
        if deadline <= self.now:
            return
        self.role = "leader"
        self.store({"has_led": True})
        if self.has("deadline_on_wall_clock"):
            self.hold_until(deadline + self.wall - self.now, wall=True)
        elif not self.has("no_deadline"):
            self.hold_until(deadline)
            if not self.has("renews_without_check"):
                self.set_timer(deadline - self.now, self.lose)

    def lose(self) -> None:
        if self.role == "leader" and self.has("exits_on_loss"):
            self.exit()
        self.role = "follower"

    def on_stop(self) -> None:
        self.is_stopping = True
        self.clear_timer(self.tick)
        if not self.has("leads_while_releasing"):
            self.role = "follower"
        if self.has("never_releases"):
            self.exit()
        elif self.has("releases_without_check"):
            self.request("delete", "lock", then=lambda reply: self.exit())
        else:
            self.request("delete_if_equal", "lock", expect=self.owner, then=lambda reply: self.exit())


if __name__ == "__main__":
    reference.run(
        Lease,
        BUGS,
        CHOICES,
        {"ttl": "10s"},
        patience="ttl",
        invariants=["one_leader", "eventual_leader"],
        needs="store",
        events=["stop"],
        drift_bound="5%",
    )
