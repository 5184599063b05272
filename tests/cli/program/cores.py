"""Each node prints at its start, and then each second, on how many processor cores its process may run."""

import os
from typing import Any

import conclave


class Cores(conclave.Node):
    def on_start(self, stored: Any) -> None:
        if self.id == "n1":
            self.role = "leader"
        self.tell()

    def tell(self) -> None:
        print("cores", len(os.sched_getaffinity(0)))
        self.set_timer(1, self.tell)

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        pass


conclave.run(Cores, name="cores", messages=["Ping"], invariants=[])
