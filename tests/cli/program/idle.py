"""idle.py raft|bully|lease: declares all that this part of the conformance suite needs, and does nothing."""

import sys
from typing import Any

import conclave


class Idle(conclave.Node):
    def on_start(self, stored: Any) -> None:
        self.term, self.last_index, self.last_term = self.initial_term, len(self.initial_log), (0, *self.initial_log)[-1]

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        pass

    def on_campaign(self) -> None:
        pass

    def on_write(self) -> None:
        pass


NEEDS: dict[str, Any] = {"raft": "majority", "bully": "nobody", "lease": "store"}
conclave.run(
    Idle,
    name="idle",
    messages=["RequestVote", "RequestVoteResponse", "PreVote", "PreVoteResponse", "Answer"],
    heartbeats=["AppendEntries"],
    options={"timeout": "300ms", "pre_vote": False, "check_quorum": False},
    patience="timeout",
    invariants=["vote_once", "highest_leads", "eventual_leader"],
    needs=NEEDS[sys.argv[1]],
    events=["campaign", "transfer", "write"],
    initial=["term", "log"],
)
