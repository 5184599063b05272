"""Prints what code for asyncio sees of the time. It also sends and stores more than a pipe holds."""

import asyncio
import time
from typing import Any

import conclave
from conclave.aio import AsyncNode


class Sleeper(AsyncNode):
    def on_start(self, stored: Any) -> None:
        self.inbox: asyncio.Queue[Any] = asyncio.Queue()
        if stored is None:
            asyncio.ensure_future(self.work())
        else:
            print("restored", len(stored["log"]), end="")

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        self.inbox.put_nowait(body)

    async def work(self) -> None:
        begun = time.time()
        await asyncio.sleep(self.options["nap"])
        print("slept", round((time.time() - begun) * 1000), round(time.monotonic() * 1000))
        try:
            await asyncio.wait_for(self.inbox.get(), 0.5)
        except TimeoutError:
            print("gave up")
        if self.options["mood"] == "bad":
            raise ValueError("a bad mood")
        self.store({"log": "é" * 200_000})
        self.send_after_sync(self.id, "Log", {"<b>": [1, {"a": None}], "log": "é" * 200_000})
        print("received", len((await self.inbox.get())["log"]))
        try:
            await asyncio.sleep(2)
        finally:
            print("survived the crash")


conclave.run(Sleeper, name="clocks", messages=["Log"], options={"nap": "1s", "mood": ["good", "bad"]}, invariants=[])
