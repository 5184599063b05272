"""n1 leads in term 2, and sends n2 one old message. The option `bug` says what n2 does wrong."""

from typing import Any

import conclave


class Script(conclave.Node):
    def on_start(self, stored: Any) -> None:
        self.term = 2 if stored is None else 1
        self.store({"term": self.term})
        if self.id == "n1":
            self.role = "leader"
            self.set_timer(0.5, lambda: self.send("n2", "Old", {"term": 1}))

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        bug = self.options["bug"]
        if bug == "leads":
            self.role = "leader"
        elif bug == "term_falls":
            self.term = body["term"]
            self.store(body)
        elif bug == "follows":
            self.leader = "n3"
        elif bug == "waits":
            self.role = "candidate"


conclave.run(
    Script,
    name="script",
    messages=["Old"],
    options={"bug": ["leads", "term_falls", "follows", "waits"], "timeout": "100ms"},
    patience="timeout",
    invariants=["election_safety", "term_monotonic", "leader_of_term", "eventual_leader"],
)
