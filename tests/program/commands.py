"""The program for commands.yaml."""

from typing import Any

import conclave


class Commands(conclave.Node):
    def on_start(self, stored: Any) -> None:
        self.term, self.last_index, self.last_term = self.initial_term, len(self.initial_log), self.initial_log[-1]
        if self.may_campaign:
            self.on_campaign()

    def on_campaign(self) -> None:
        self.role, self.term = "leader", self.term + 1
        self.last_index, self.last_term = self.last_index + 1, self.term

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        self.on_campaign()

    def on_transfer(self, to: str) -> None:
        self.role, self.leader = "follower", to
        self.send(to, "Lead", {})

    def on_forget_leader(self) -> None:
        self.leader = None


conclave.run(Commands, name="commands", messages=["Lead"], promises=[], events=["campaign", "transfer", "forget_leader"],
             initial=["log"], reports=["term", "log"])
