"""A member of a raftos cluster that prints its role. Usage: python3 raftos_member.py ME:PORT PEER:PORT,..."""

import asyncio
import sys

import raftos


class Queue(asyncio.Queue[object]):
    """raftos gives its queue an argument that Python 3.10 has removed."""

    def __init__(self, loop: object) -> None:
        super().__init__()


def print_role(role: str) -> None:
    print(role, "in term", raftos.server.Node.nodes[0].state.storage.term)


async def main() -> None:
    raftos.configure({"log_path": ".", "serializer": raftos.serializers.JSONSerializer,
                      "on_leader": lambda: print_role("leader"), "on_follower": lambda: print_role("follower")})
    await raftos.register(sys.argv[1], cluster=sys.argv[2].split(","))
    await asyncio.Event().wait()


setattr(asyncio, "Queue", Queue)
asyncio.run(main())
