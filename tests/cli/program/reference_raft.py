"""Raft with a log, pre-vote, check-quorum and leadership transfer. An entry is only its term. See reference.py."""

from typing import Any

import reference

BUGS = {
    # Terms and votes
    "votes_twice": "one-vote-per-term",
    "vote_outlives_term": "leader-crash",
    "votes_for_old_term": "old-candidate",
    "candidate_votes_for_rival": "candidate-refuses-rival",
    "loser_forgets_vote": "loser-keeps-its-vote",
    "counts_old_votes": "old-vote",
    "keeps_old_tally": "new-term-new-tally",
    "counts_duplicates": "duplicate-vote",
    "counts_refusals": "shorter-log",
    "half_is_quorum": "no-majority",
    "alone_never_wins": "single-node",
    "candidate_ignores_leader": "candidate-follows-leader",
    "follows_old_leader": "old-heartbeat",
    "leader_ignores_successor": "leader-hears-successor",
    "leader_ignores_reply_term": "reply-deposes-leader",
    # Timers
    "campaigns_unasked": "asked-only",
    "never_retries": "lost-requests",
    "fixed_timeout": "split-vote",
    "heartbeat_keeps_timer": "first-leader",
    "old_heartbeat_restarts_timer": "old-heartbeat-keeps-timer",
    "vote_keeps_timer": "vote-restarts-timer",
    "deposed_leader_has_no_timer": "deposed-leader-campaigns",
    "restart_has_no_timer": "cluster-restarts",
    # The election restriction
    "vote_ignores_log": "shorter-log",
    "compares_only_last_term": "shorter-log",
    "compares_only_length": "older-log",
    "needs_term_and_length": "older-log",
    "refuses_equal_log": "equal-log",
    # Durability
    "term_not_stored": "term-survives-crash",
    "learned_term_not_stored": "learned-term-survives-crash",
    "vote_not_stored": "vote-survives-crash",
    "own_vote_not_stored": "own-vote-survives-crash",
    "log_not_stored": "log-survives-crash",
    "entries_not_stored": "entry-survives-crash",
    "votes_before_sync": "vote-waits-for-disk",
    "counts_own_vote_before_sync": "own-vote-waits-for-disk",
    "acknowledges_before_sync": "entry-waits-for-disk",
    "counts_own_entry_before_sync": "own-entry-waits-for-disk",
    # Pre-vote
    "pre_vote_raises_term": "pre-vote-keeps-term",
    "pre_vote_changes_voter": "pre-vote-changes-nothing",
    "pre_vote_restarts_timer": "pre-vote-keeps-timer",
    "pre_vote_ignores_log": "pre-vote-checks-log",
    "pre_vote_ignores_leader": "pre-vote-respects-leader",
    "pre_vote_counts_as_vote": "pre-vote-is-no-vote",
    "pre_vote_counts_duplicates": "duplicate-pre-vote",
    "pre_vote_reply_has_old_term": "pre-vote-from-behind",
    "pre_vote_refusal_ignored": "pre-vote-refusal-teaches-term",
    "old_leader_gets_no_reply": "later-term-rejoins",
    "never_forgets_leader": "pre-vote-failover",
    # Check-quorum and transfers
    "never_checks_quorum": "check-quorum",
    "check_quorum_needs_one": "check-quorum-minority",
    "check_quorum_needs_all": "check-quorum-keeps-leader",
    "follower_lease_never_ends": "check-quorum-failover",
    "ignores_timeout_now": "transfer",
    "follower_lease_blocks_transfer": "transfer-with-check-quorum",
    "transfer_needs_pre_vote": "transfer-with-pre-vote",
    "transfers_before_catch_up": "transfer-waits-for-log",
    "transfer_never_ends": "transfer-times-out",
    # Replication
    "commit_not_passed_on": "write-commits",
    "commits_with_half": "commit-needs-majority",
    "commits_earlier_term": "commit-own-term-only",
    "keeps_conflicting_entries": "uncommitted-entries-go",
    "always_truncates": "late-append",
    "never_backtracks": "logs-converge",
}
CHOICES = [
    "no_vote_after_start",
    "repeats_requests",
    "raises_term_at_restart",
    "silent_refusal",
    "silent_to_old_candidate",
    "sticky_leader",
    "no_vote_with_known_leader",
    "higher_term_restarts_timer",
    "concedes_when_refused",
    "campaigns_at_start",
    "asks_while_syncing",
    "all_messages_wait_for_disk",
    "sends_at_ticks",
    "no_entry_at_election",
    "one_entry_per_message",
    "entries_wait_for_heartbeat",
]
TICK = 0.015


class Raft(reference.Reference):
    # ---- State ----

    def on_start(self, stored: Any) -> None:
        self.disk = stored or {"term": self.initial_term, "vote": self.initial_vote, "log": self.initial_log}
        self.term, self.vote = self.disk["term"], self.disk["vote"]
        self.log: list[int] = [] if stored and self.has("log_not_stored") else list(self.disk["log"])
        self.show_log()
        self.started_at = self.heard_at = self.now
        self.tally: list[str] = []
        self.refusers: set[str] = set()
        self.successor: str | None = None
        self.queue: list[tuple[str, str, Any, bool]] = []
        self.may_campaign |= self.has("campaigns_unasked")
        if stored and self.has("raises_term_at_restart"):
            self.term, self.vote = self.term + 1, None
            self.save("term", "vote")
        if not (stored and self.has("restart_has_no_timer")):
            self.restart_timer()
        if self.has("campaigns_at_start"):
            self.on_timeout()

    def save(self, *fields: str) -> None:
        for field in fields:
            self.disk[field] = list(self.log) if field == "log" else getattr(self, field)
        if self.has("term_not_stored"):
            self.disk.update(term=0, vote=None)
        self.store(self.disk)

    def term_at(self, index: int) -> int:
        return self.log[index - 1] if index > 0 else 0

    def show_log(self) -> None:
        self.last_index, self.last_term = len(self.log), self.term_at(len(self.log))
        self.commit_index = min(self.commit_index, self.last_index)
        self.commit_term = self.term_at(self.commit_index)

    def is_quorum(self, count: int, half_is_enough: bool = False) -> bool:
        return 2 * count + half_is_enough > len(self.nodes)

    def post(self, to: str, kind: str, durable: bool, **body: Any) -> None:
        self.queue.append((to, kind, {"term": self.term, **body}, durable or self.has("all_messages_wait_for_disk")))
        if not self.has("sends_at_ticks"):
            self.flush()
        elif len(self.queue) == 1:
            self.set_timer(TICK - (self.now - self.started_at) % TICK, self.flush)

    def flush(self) -> None:
        for to, kind, body, durable in self.queue:
            (self.send_after_sync if durable else self.send)(to, kind, body)
        self.queue.clear()

    # ---- Roles and timers ----

    def restart_timer(self) -> None:
        low, high = self.options["election_timeout"]
        self.set_timer(low if self.has("fixed_timeout") else self.random.uniform(low, high), self.on_timeout)

    def forget_leader(self) -> None:
        if not self.has("never_forgets_leader") and not self.has("follower_lease_never_ends"):
            self.leader = None

    def on_timeout(self) -> None:
        self.forget_leader()
        if self.may_campaign and not (self.role == "candidate" and self.has("never_retries")):
            self.on_campaign()

    def follow(self, leader: "str | None") -> None:
        if self.role == "leader":
            for timer in (self.beat, self.check_quorum, self.end_transfer):
                self.clear_timer(timer)
            if not self.has("deposed_leader_has_no_timer"):
                self.restart_timer()
        if self.role == "candidate" and self.has("loser_forgets_vote"):
            self.vote = None
        self.role, self.leader, self.successor = "follower", leader, None

    def adopt(self, term: int) -> None:
        self.follow(None)
        self.term, self.vote = term, self.vote if self.has("vote_outlives_term") else None
        if not self.has("learned_term_not_stored"):
            self.save("term", "vote")
        if self.has("higher_term_restarts_timer"):
            self.restart_timer()

    def hears_leader(self) -> bool:
        is_recent = self.now - self.heard_at < self.options["election_timeout"][0]
        remembers = self.has("never_forgets_leader") or self.has("follower_lease_never_ends")
        return self.role == "leader" or (self.leader is not None and (is_recent or remembers))

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        if self.ignores(kind, body):
            return
        is_future = kind == "PreVote" or (kind == "PreVoteResponse" and body["granted"])
        if body["term"] > self.term and (not is_future or (kind == "PreVote" and self.has("pre_vote_changes_voter"))):
            self.adopt(body["term"])
        handlers = {
            "PreVote": self.on_pre_vote,
            "PreVoteResponse": self.on_pre_vote_response,
            "RequestVote": self.on_request_vote,
            "RequestVoteResponse": self.on_vote,
            "AppendEntries": self.on_append,
            "AppendEntriesResponse": self.on_appended,
            "TimeoutNow": self.on_timeout_now,
        }
        handlers[kind](sender, body)

    def ignores(self, kind: str, body: Any) -> bool:
        if kind in ("RequestVote", "PreVote"):
            is_young = self.now - self.started_at < self.options["election_timeout"][0]
            has_lease = self.has("sticky_leader") or (self.options["check_quorum"] and not self.has("pre_vote_ignores_leader"))
            is_transfer = body["transfer"] and not self.has("follower_lease_blocks_transfer")
            return (
                (is_young and self.has("no_vote_after_start"))
                or (has_lease and self.hears_leader() and not is_transfer)
                or (kind == "RequestVote" and body["term"] < self.term and self.has("silent_to_old_candidate"))
            )
        if kind == "PreVoteResponse":
            return not body["granted"] and self.has("pre_vote_refusal_ignored")
        if self.role == "leader" and body["term"] > self.term:
            return self.has("leader_ignores_successor" if kind == "AppendEntries" else "leader_ignores_reply_term")
        return kind == "AppendEntries" and self.role == "candidate" and self.has("candidate_ignores_leader")

    # ---- Elections ----

    def is_up_to_date(self, body: Any) -> bool:
        term, index = body["last_term"], body["last_index"]
        if self.has("compares_only_last_term"):
            return bool(term >= self.last_term)
        if self.has("compares_only_length"):
            return bool(index >= self.last_index)
        if self.has("needs_term_and_length"):
            return bool(term >= self.last_term and index >= self.last_index)
        if self.has("refuses_equal_log") and self.log:
            return (term, index) > (self.last_term, self.last_index)
        return (term, index) >= (self.last_term, self.last_index)

    def ask(self, kind: str, term: int, durable: bool) -> None:
        for peer in self.peers:
            if peer not in self.tally or self.has("keeps_old_tally"):
                self.post(peer, kind, durable, term=term, last_term=self.last_term, last_index=self.last_index, transfer=self.is_transfer)

    def on_campaign(self) -> None:
        self.forget_leader()
        if not self.options["pre_vote"] or not self.peers:
            return self.begin_election(is_transfer=False)
        self.term += self.has("pre_vote_raises_term")
        self.vote = None if self.has("pre_vote_raises_term") else self.vote
        self.role, self.tally, self.is_transfer = "pre_candidate", [self.id], False
        self.ask("PreVote", self.term + 1, durable=False)
        self.restart_timer()

    def on_pre_vote(self, sender: str, body: Any) -> None:
        granted = (
            body["term"] + self.has("pre_vote_changes_voter") > self.term
            and (self.is_up_to_date(body) or self.has("pre_vote_ignores_log"))
            and (not self.hears_leader() or self.has("pre_vote_ignores_leader"))
        )
        if granted and self.has("pre_vote_restarts_timer"):
            self.restart_timer()
        term = body["term"] if granted and not self.has("pre_vote_reply_has_old_term") else self.term
        self.post(sender, "PreVoteResponse", False, term=term, granted=granted)

    def on_pre_vote_response(self, sender: str, body: Any) -> None:
        if self.role == "candidate" and self.has("pre_vote_counts_as_vote"):
            return self.on_vote(sender, body)
        is_current = body["term"] == self.term + 1 or (body["term"] == self.term and self.has("pre_vote_reply_has_old_term"))
        if self.role != "pre_candidate" or not body["granted"] or not is_current:
            return
        if sender not in self.tally or self.has("pre_vote_counts_duplicates"):
            self.tally.append(sender)
        if self.is_quorum(len(self.tally)):
            self.begin_election(is_transfer=False)

    def begin_election(self, is_transfer: bool) -> None:
        if is_transfer:
            self.give_reason("transfer")
        self.role, self.is_transfer = "candidate", is_transfer
        self.forget_leader()
        self.term, self.vote = self.term + 1, None
        if self.has("own_vote_not_stored"):
            self.save("term", "vote")
        self.vote, self.refusers = self.id, set()
        if not self.has("own_vote_not_stored"):
            self.save("term", "vote")
        if not self.has("keeps_old_tally"):
            self.tally = []
        is_hasty = self.has("counts_own_vote_before_sync")
        self.ask("RequestVote", self.term, durable=not is_hasty and not self.has("asks_while_syncing"))
        if self.peers or not self.has("alone_never_wins"):
            self.post(self.id, "RequestVoteResponse", not is_hasty, granted=True)
        if self.has("repeats_requests"):
            self.set_timer(self.options["heartbeat_interval"], self.ask_again)
        self.restart_timer()

    def ask_again(self) -> None:
        if self.role == "candidate":
            self.ask("RequestVote", self.term, durable=True)
            self.set_timer(self.options["heartbeat_interval"], self.ask_again)

    def on_request_vote(self, sender: str, body: Any) -> None:
        is_free = (
            self.vote in (None, sender)
            or (self.role == "follower" and self.has("votes_twice"))
            or (self.role == "candidate" and self.has("candidate_votes_for_rival"))
        )
        granted = (
            is_free
            and (body["term"] == self.term or self.has("votes_for_old_term"))
            and (self.is_up_to_date(body) or self.has("vote_ignores_log"))
            and not (self.leader is not None and self.has("no_vote_with_known_leader"))
        )
        if granted:
            self.vote = sender
            if not self.has("vote_not_stored"):
                self.save("term", "vote")
            if not self.has("vote_keeps_timer"):
                self.restart_timer()
        if granted or not self.has("silent_refusal"):
            self.post(sender, "RequestVoteResponse", not self.has("votes_before_sync"), granted=granted)

    def on_vote(self, sender: str, body: Any) -> None:
        if self.role != "candidate" or (body["term"] != self.term and not self.has("counts_old_votes")):
            return
        if not body["granted"] and not self.has("counts_refusals"):
            self.refusers.add(sender)
            if self.has("concedes_when_refused") and self.is_quorum(len(self.refusers)):
                self.follow(None)
            return
        if sender not in self.tally or self.has("counts_duplicates"):
            self.tally.append(sender)
        if self.is_quorum(len(self.tally), self.has("half_is_quorum")):
            self.lead()

    # ---- Leaders ----

    def lead(self) -> None:
        self.role, self.leader = "leader", self.id
        self.next = dict.fromkeys(self.peers, self.last_index + 1)
        self.matched = dict.fromkeys(self.nodes, 0)
        self.active = {self.id}
        self.clear_timer(self.on_timeout)
        if not self.has("no_entry_at_election") and not self.has("commits_earlier_term"):
            self.log.append(self.term)
        self.sync_own_log()
        self.beat()
        if self.options["check_quorum"] and not self.has("never_checks_quorum"):
            self.set_timer(self.options["election_timeout"][1], self.check_quorum)

    def sync_own_log(self) -> None:
        self.show_log()
        self.save("log")
        self.post(self.id, "AppendEntriesResponse", not self.has("counts_own_entry_before_sync"), ok=True, index=self.last_index)

    def beat(self) -> None:
        for peer in self.peers:
            self.replicate(peer)
        self.set_timer(self.options["heartbeat_interval"], self.beat)

    def replicate(self, peer: str) -> None:
        before = self.next[peer] - 1
        entries = self.log[before : before + 1 if self.has("one_entry_per_message") else None]
        commit = 0 if self.has("commit_not_passed_on") else self.commit_index
        self.post(peer, "AppendEntries", False, before=before, before_term=self.term_at(before), entries=entries, commit=commit)

    def check_quorum(self) -> None:
        stays = self.is_quorum(len(self.active))
        if self.has("check_quorum_needs_one"):
            stays = len(self.active) > 1
        if self.has("check_quorum_needs_all"):
            stays = len(self.active) == len(self.nodes)
        self.active = {self.id}
        self.set_timer(self.options["election_timeout"][1], self.check_quorum)
        if not stays:
            self.follow(None)

    def on_write(self) -> "int | None":
        if self.successor is not None:
            return None
        self.log.append(self.term)
        self.sync_own_log()
        for peer in [] if self.has("entries_wait_for_heartbeat") else self.peers:
            self.replicate(peer)
        return self.last_index

    def on_appended(self, sender: str, body: Any) -> None:
        if self.role != "leader" or body["term"] != self.term:
            return
        self.active.add(sender)
        if not body["ok"]:
            if body["index"] == self.next[sender] - 1 > self.matched[sender] and not self.has("never_backtracks"):
                self.next[sender] -= 1
                self.replicate(sender)
            return
        self.matched[sender] = max(self.matched[sender], body["index"])
        self.next[sender] = self.matched[sender] + 1
        for index in range(self.commit_index + 1, self.last_index + 1):
            copies = sum(matched >= index for matched in self.matched.values())
            may_count = self.term_at(index) == self.term or self.has("commits_earlier_term")
            if may_count and self.is_quorum(copies, self.has("commits_with_half")):
                self.commit_index = index
        self.show_log()
        if sender == self.successor:
            self.hand_over(sender)

    def on_transfer(self, to: str) -> None:
        self.successor = to
        if not self.has("transfer_never_ends"):
            self.set_timer(self.options["election_timeout"][1], self.end_transfer)
        self.hand_over(to)

    def hand_over(self, to: str) -> None:
        if self.matched[to] == self.last_index or self.has("transfers_before_catch_up"):
            self.post(to, "TimeoutNow", False)

    def end_transfer(self) -> None:
        self.successor = None

    # ---- Followers ----

    def on_timeout_now(self, sender: str, body: Any) -> None:
        if body["term"] != self.term or self.role != "follower" or self.has("ignores_timeout_now"):
            return
        if self.has("transfer_needs_pre_vote"):
            return self.on_campaign()
        self.begin_election(is_transfer=True)

    def on_append(self, sender: str, body: Any) -> None:
        before = body["before"]
        if body["term"] < self.term and not self.has("follows_old_leader"):
            if self.role != "leader" and self.has("old_heartbeat_restarts_timer"):
                self.restart_timer()
            if not self.has("old_leader_gets_no_reply"):
                self.post(sender, "AppendEntriesResponse", True, ok=False, index=before)
            return
        self.follow(sender)
        self.heard_at = self.now
        if not self.has("heartbeat_keeps_timer"):
            self.restart_timer()
        if before > self.last_index or self.term_at(before) != body["before_term"]:
            return self.post(sender, "AppendEntriesResponse", True, ok=False, index=before)
        end = before + len(body["entries"])
        self.take_entries(before, body["entries"])
        self.commit_index = max(self.commit_index, min(body["commit"], end))
        self.show_log()
        self.post(sender, "AppendEntriesResponse", not self.has("acknowledges_before_sync"), ok=True, index=end)

    def take_entries(self, before: int, entries: list[int]) -> None:
        log = self.log[:before] + entries
        if self.has("keeps_conflicting_entries"):
            log = self.log + log[len(self.log) :]
        elif log == self.log[: len(log)] and not self.has("always_truncates"):
            return
        if log != self.log:
            self.log = log
            if not self.has("entries_not_stored"):
                self.save("log")


if __name__ == "__main__":
    reference.run(
        Raft,
        BUGS,
        CHOICES,
        {"election_timeout": "150ms..300ms", "heartbeat_interval": "50ms", "pre_vote": False, "check_quorum": False},
        messages=["RequestVote", "RequestVoteResponse", "PreVote", "PreVoteResponse", "TimeoutNow"],
        heartbeats=["AppendEntries", "AppendEntriesResponse"],
        patience="election_timeout",
        invariants=["election_safety", "vote_once", "term_monotonic", "leader_has_quorum", "eventual_leader"],
        events=["campaign", "transfer", "write"],
        initial=["term", "vote", "log"],
    )
