"""The example Raft with pre-vote, the end of a log, and transfers. The option `bug` plants a bug."""

from typing import Any

import conclave
from my_raft import Raft

BUGS = ["none", "stale_vote", "forget_vote", "low_term", "pre_vote_counts", "unsaved_vote", "early_vote", "counts_twice",
        "log_length", "ignores_manual"]


class WholeRaft(Raft):
    def on_start(self, stored: Any) -> None:
        self.bug = self.options["bug"]
        self.pre_voters: set[str] = set()
        self.last_index, self.last_term = len(self.initial_log), (0, *self.initial_log)[-1]
        self.may_campaign |= self.bug == "ignores_manual"
        super().on_start(stored)

    def campaign(self) -> None:
        if not self.options["pre_vote"]:
            return super().campaign()
        self.role, self.leader, self.pre_voters = "pre_candidate", None, {self.id}
        for peer in self.peers:
            self.send(peer, "PreVote", {"term": self.term + 1})
        self.wait_for_leader()

    def follow(self, term: int, leader: "str | None") -> None:
        if self.bug == "forget_vote" and self.role == "candidate":
            self.vote = None
        super().follow(term, leader)

    def save(self) -> None:
        if self.bug != "unsaved_vote" or self.vote in (None, self.id):
            super().save()

    def send_after_sync(self, to: str, kind: str, body: Any) -> None:
        send = self.send if self.bug == "early_vote" and kind == "Vote" else super().send_after_sync
        send(to, kind, {**body, "log": [self.last_term, self.last_index]})

    def is_newer_than(self, log: Any) -> bool:
        first = 1 if self.bug == "log_length" else 0
        return bool([self.last_term, self.last_index][first:] > log[first:])

    def on_vote(self, voter: str, term: int) -> None:
        if self.bug == "counts_twice" and voter in self.voters:
            voter += " again"
        super().on_vote(voter, self.term if self.bug == "stale_vote" else term)

    def on_pre_vote(self, sender: str, term: int) -> None:
        granted = term > self.term and self.leader is None
        self.send(sender, "PreVoted", {"term": term if granted and self.bug != "low_term" else self.term, "granted": granted})

    def on_pre_voted(self, sender: str, term: int, granted: bool) -> None:
        if not granted and term > self.term:
            self.follow(term, None)
        elif granted and term >= self.term and self.role == "pre_candidate":
            self.pre_voters.add(sender)
            if len(self.pre_voters) > len(self.nodes) // 2:
                super().campaign()
        elif granted and self.bug == "pre_vote_counts":
            self.on_vote(sender, self.term)

    def on_transfer(self, to: str) -> None:
        self.send(to, "TimeoutNow", {"term": self.term})

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        if kind == "PreVote":
            self.on_pre_vote(sender, body["term"])
        elif kind == "PreVoted":
            self.on_pre_voted(sender, body["term"], body["granted"])
        elif kind == "TimeoutNow" and body["term"] == self.term:
            self.give_reason("transfer")
            super().campaign()
        elif kind == "RequestVote" and self.is_newer_than(body["log"]):
            super().on_message(sender, "Stale", body)  # it takes only the term
        else:
            super().on_message(sender, kind, body)


conclave.run(
    WholeRaft,
    name="whole_raft",
    messages=["RequestVote", "Vote", "PreVote", "PreVoted", "TimeoutNow"],
    heartbeats=["Heartbeat", "Stale"],
    options={"election_timeout": "150ms..300ms", "heartbeat_interval": "50ms", "pre_vote": False, "bug": BUGS},
    patience="election_timeout",
    promises=["election_safety", "vote_once", "term_monotonic", "leader_has_quorum", "eventual_leader"],
    events=["campaign", "transfer"],
    initial=["term", "log"],
    reports=["log"],
    aliases={"RequestVoteResponse": "Vote", "PreVoteResponse": "PreVoted"},
)
