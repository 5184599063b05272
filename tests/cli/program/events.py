"""Uses each operation of the store, and prints the replies and the events that it has asked for."""

import asyncio
import sys
from typing import Any

import conclave
from conclave.aio import AsyncNode


class Events(AsyncNode):
    def on_start(self, stored: Any) -> None:
        if self.id == "n1":
            self.store(1)
            asyncio.create_task(self.use_store())

    async def show(self, op: Any, key: str = "a", **fields: Any) -> None:
        reply = await self.ask(op, key, **fields)
        print(op, reply.ok, reply.value, reply.version, reply.ttl is not None)

    async def use_store(self) -> None:
        await asyncio.sleep(5)
        await self.show("get")
        await self.show("compare_and_swap", expect="x", value="y")
        await self.show("set_if_absent", value="x")
        await self.show("set_if_absent", value="y")
        await self.show("compare_and_swap", expect="y", value="z")
        await self.show("compare_and_swap", version=1, value=[1])
        await self.show("delete_if_equal", version=1)
        await self.show("delete_if_equal", expect=[1])
        await self.show("delete")
        await self.show("set", value="brief", ttl=2)
        await self.show("set", "b", value="lasting")
        await asyncio.sleep(1.5)
        await self.show("get")
        await asyncio.sleep(1)
        await self.show("get")
        await self.show("delete", "b")
        self.send("n2", "Ping", {})

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        pass

    def on_synced(self, count: int) -> None:
        print("synced", count, "at", self.now)

    def on_disconnect(self, peer: str) -> None:
        print("disconnect", peer)

    def on_stop(self) -> None:
        print("stop")
        self.set_timer(1, self.exit)

    def on_end(self) -> None:
        print("end")


asked: Any = sys.argv[1:]
conclave.run(Events, name="events", messages=["Ping"], invariants=[], needs="store", events=asked)
