"""The election of Raft (Ongaro and Ousterhout 2014, section 5.2), without a log.

    conclave sweep contested-elections --program 'python3 my_raft.py' --seeds 1..300
"""

from typing import Any

import conclave


class Raft(conclave.Node):
    def on_start(self, stored: Any) -> None:
        self.term = self.initial_term
        if stored is not None:
            self.term, self.vote = stored["term"], stored["vote"]
        self.voters: list[str] = []
        self.wait_for_leader()

    def save(self) -> None:
        self.store({"term": self.term, "vote": self.vote})

    def wait_for_leader(self) -> None:
        self.set_timer(self.random.uniform(*self.options["election_timeout"]), self.on_timeout)

    def on_timeout(self) -> None:
        self.leader = None
        if self.may_campaign:
            self.campaign()

    def on_campaign(self) -> None:
        self.campaign()

    def campaign(self) -> None:
        self.role, self.leader = "candidate", None
        self.term += 1
        self.vote, self.voters = self.id, []
        self.save()
        for peer in self.peers:
            self.send_after_sync(peer, "RequestVote", {"term": self.term})
        # The own vote, too, counts only when it is durable.
        self.send_after_sync(self.id, "Vote", {"term": self.term, "granted": True})
        self.wait_for_leader()

    def send_heartbeats(self) -> None:
        for peer in self.peers:
            self.send(peer, "Heartbeat", {"term": self.term})
        self.set_timer(self.options["heartbeat_interval"], self.send_heartbeats)

    def follow(self, term: int, leader: "str | None") -> None:
        if self.role == "leader":
            self.clear_timer(self.send_heartbeats)
            self.wait_for_leader()
        if term > self.term:
            self.term, self.vote = term, None
            self.save()
        self.role, self.leader = "follower", leader

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        if body["term"] > self.term:
            self.follow(body["term"], None)
        if kind == "Heartbeat":
            self.on_heartbeat(sender, body["term"])
        elif kind == "RequestVote":
            self.on_request_vote(sender, body["term"])
        elif kind == "Vote" and body["granted"]:
            self.on_vote(sender, body["term"])

    def on_heartbeat(self, leader: str, term: int) -> None:
        if term < self.term:
            self.send_after_sync(leader, "Stale", {"term": self.term})
            return
        self.follow(term, leader)
        self.wait_for_leader()

    def on_request_vote(self, candidate: str, term: int) -> None:
        granted = term == self.term and self.vote in (None, candidate)
        if granted:
            self.vote = candidate
            self.save()  # a vote must survive a crash
            self.wait_for_leader()
        self.send_after_sync(candidate, "Vote", {"term": self.term, "granted": granted})

    def on_vote(self, voter: str, term: int) -> None:
        if self.role != "candidate" or term != self.term or voter in self.voters:
            return
        self.voters.append(voter)
        if len(self.voters) > len(self.nodes) // 2:
            self.role, self.leader = "leader", self.id
            self.clear_timer(self.on_timeout)
            self.send_heartbeats()


if __name__ == "__main__":
    conclave.run(
        Raft,
        name="my_raft",
        messages=["RequestVote", "Vote"],
        heartbeats=["Heartbeat", "Stale"],
        options={"election_timeout": "150ms..300ms", "heartbeat_interval": "50ms"},
        patience="election_timeout",
        invariants=["election_safety", "vote_once", "term_monotonic", "leader_has_quorum", "eventual_leader"],
        guard="quorum",  # the whole Raft commits a write only with a majority, so a stale leader is no split brain
        events=["campaign"],
        initial=["term"],
        aliases={"RequestVoteResponse": "Vote"},
    )
