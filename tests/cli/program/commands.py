"""The program for commands.yaml."""

import asyncio
from typing import Any

import conclave
from conclave.aio import AsyncNode


class Commands(AsyncNode):
    def on_start(self, stored: Any) -> None:
        self.term, self.last_index, self.last_term = self.initial_term, len(self.initial_log), self.initial_log[-1]
        self.vote = self.initial_vote
        if self.may_campaign:
            self.on_campaign()

    def on_campaign(self) -> None:
        self.role, self.term, self.vote = "leader", self.term + 1, None
        self.last_index, self.last_term = self.last_index + 1, self.term

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        self.on_campaign()

    def on_transfer(self, to: str) -> None:
        self.role, self.leader = "follower", to
        self.send(to, "Lead", {})

    def on_forget_leader(self) -> None:
        self.leader = None

    async def on_write(self) -> "int | None":
        await asyncio.sleep(0.1)
        if self.last_index == 4:
            return None
        self.commit_index = self.last_index = self.last_index + 1
        return self.last_index


conclave.run(Commands, name="commands", messages=["Lead"], invariants=[], events=["campaign", "transfer", "forget_leader", "write"],
             initial=["vote", "log"], reports=["vote"])
