"""Bully as in the textbooks, without terms. The coordinator sends heartbeats. See reference.py."""

from typing import Any

import reference

BUGS = {
    "never_answers": "low-node-notices",
    "answers_without_election": "low-node-notices",
    "ignores_answers": "low-node-notices",
    "asks_only_next_node": "gap-in-the-ranks",
    "waits_for_ever": "answer-then-crash",
    "never_suspects": "next-takes-over",
    "coordinator_never_yields": "next-takes-over",
    "no_election_after_restart": "next-takes-over",
    "coordinator_ignores_election": "low-node-returns",
    "heartbeat_keeps_timer": "highest-leads",
    "tells_only_next_node": "highest-leads",
    "last_node_never_leads": "last-node-leads",
}
CHOICES = ["probes", "highest_waits_too", "coordinator_holds_election", "answered_node_follows", "random_start", "asks_all_nodes"]
ROUND_TRIP = 0.03


class Bully(reference.Reference):
    def on_start(self, stored: Any) -> None:
        self.rank = self.nodes.index(self.id)
        self.higher, self.lower = self.nodes[self.rank + 1 :], self.nodes[: self.rank]
        self.is_electing = False
        self.store({"has_started": True})
        if stored and self.has("no_election_after_restart"):
            return
        self.set_timer(self.random.uniform(0, 0.1) if self.has("random_start") else 0, self.suspect)

    def clear_timers(self) -> None:
        for timer in (self.win, self.suspect, self.beat, self.probe):
            self.clear_timer(timer)

    def suspect(self) -> None:
        self.role, self.leader, self.is_electing = "follower", None, False
        if self.may_campaign:
            self.on_campaign()

    def on_campaign(self) -> None:
        self.clear_timers()
        if not self.higher and not self.has("highest_waits_too"):
            return self.win()
        self.role, self.leader, self.is_electing = "candidate", None, True
        asked = self.peers if self.has("asks_all_nodes") else self.higher
        for peer in asked[:1] if self.has("asks_only_next_node") else asked:
            self.send(peer, "Election", {})
        if self.lower or not self.has("last_node_never_leads"):
            self.set_timer(ROUND_TRIP, self.win)

    def win(self) -> None:
        self.clear_timers()
        self.role, self.leader, self.is_electing = "leader", self.id, False
        self.tell("Coordinator")

    def beat(self) -> None:
        self.tell("Heartbeat")

    def tell(self, kind: str) -> None:
        for peer in self.lower[-1:] if self.has("tells_only_next_node") else self.lower:
            self.send(peer, kind, {})
        if not self.has("probes"):
            self.set_timer(self.options["timeout"] / 3, self.beat)

    def probe(self) -> None:
        assert self.leader is not None
        self.send(self.leader, "Probe", {})

    def watch(self) -> None:
        if not self.has("never_suspects"):
            self.set_timer(self.options["timeout"], self.suspect)
        if self.has("probes"):
            self.set_timer(self.options["timeout"] / 2, self.probe)

    def on_election(self, sender: str) -> None:
        if sender in self.higher or (self.role == "leader" and self.has("coordinator_ignores_election")):
            return
        if not self.has("never_answers"):
            self.send(sender, "Answer", {})
        if self.role == "leader" and not self.has("coordinator_holds_election"):
            self.send(sender, "Coordinator", {})
        elif not self.is_electing and not self.has("answers_without_election"):
            self.on_campaign()

    def on_answer(self) -> None:
        self.clear_timer(self.win)
        if self.has("answered_node_follows"):
            self.role = "follower"
        if not self.has("waits_for_ever"):
            self.set_timer(self.options["timeout"], self.suspect)

    def on_coordinator(self, sender: str) -> None:
        if self.role == "leader" and self.has("coordinator_never_yields"):
            return
        self.clear_timers()
        self.role, self.leader, self.is_electing = "follower", sender, False
        self.watch()

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        if kind == "Election":
            self.on_election(sender)
        elif kind == "Answer" and self.is_electing and not self.has("ignores_answers"):
            self.on_answer()
        elif kind == "Coordinator":
            self.on_coordinator(sender)
        elif kind == "Probe" and self.role == "leader":
            self.send(sender, "Heartbeat", {})
        elif kind == "Heartbeat" and sender == self.leader and not self.has("heartbeat_keeps_timer"):
            self.watch()


if __name__ == "__main__":
    reference.run(
        Bully,
        BUGS,
        CHOICES,
        {"timeout": "150ms"},
        messages=["Election", "Answer", "Coordinator"],
        heartbeats=["Heartbeat", "Probe"],
        patience="timeout",
        invariants=["highest_leads", "eventual_leader", "eventual_agreement"],
        needs="nobody",
        events=["campaign"],
    )
