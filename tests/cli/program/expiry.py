"""Sets a key with a `ttl` of 10 s at 3 s, and prints whether it exists at a later time."""

import asyncio
import sys
from typing import Any

import conclave
from conclave.aio import AsyncNode


class Expiry(AsyncNode):
    def on_start(self, stored: Any) -> None:
        asyncio.create_task(self.use_store())

    async def use_store(self) -> None:
        await asyncio.sleep(3)
        print("written:", (await self.ask("set", "a", value="x", ttl=10)).ok)
        await asyncio.sleep(float(sys.argv[1]) - self.now)
        reply = await self.ask("get", "a")
        print("the key", reply.error or ("exists" if reply.ok else "is gone"))


conclave.run(Expiry, name="expiry", invariants=[], needs="store")
