"""What a cluster has acknowledged. After a recovery, its whole content must be exactly that."""
from collections.abc import Iterable

from drill import Failed, Trial, eventually, require

# Writes 50 keys, changes 10 of them, and deletes 10 others.
HISTORY: list[tuple[str, str | None]] = [*((f"key{number}", "first") for number in range(50)),
                                         *((f"key{number}", "second") for number in range(10)),
                                         *((f"key{number}", None) for number in range(10, 20))]
LATE = {f"late{number}": "first" for number in range(25)}  # what only an old leader gets


class Ledger:
    """The base class of a driver whose cluster keeps data."""

    def __init__(self, *arguments: object) -> None:
        super().__init__(*arguments)
        self.acknowledged: dict[str, str | None] = {}  # None: deleted
        self.unanswered: set[str] = set()  # a write that failed can still take effect
        self.with_late: dict[str, str] = {}  # the content of the old leader

    def store_value(self, server: str, key: str, value: str | None) -> bool:
        """Writes or deletes a key. Returns whether the server has acknowledged it."""
        raise NotImplementedError

    def content(self, server: str) -> dict[str, str]:
        """All keys and values. Empty if the server does not answer."""
        raise NotImplementedError

    def put(self, server: str, key: str, value: str | None = "first") -> bool:
        self.unanswered.add(key)
        if is_done := self.store_value(server, key, value):
            self.acknowledged[key] = value
            self.unanswered.remove(key)
        return is_done

    def expected(self) -> dict[str, str]:
        return {key: value for key, value in self.acknowledged.items() if value is not None}

    def differences(self, server: str, expected: dict[str, str]) -> list[str]:
        found = self.content(server)
        return sorted(key for key in {*found, *expected} - self.unanswered if found.get(key) != expected.get(key))

    def wait_for_content(self, servers: Iterable[str], expected: dict[str, str]) -> None:
        for server in servers:
            try:
                eventually(lambda: not self.differences(server, expected), f"{server} has what was acknowledged")
            except Failed as failure:
                raise Failed(f"{failure}; these keys differ: {' '.join(self.differences(server, expected)[:5])}") from None

    def write_history(self, leader: str, members: Iterable[str]) -> None:
        for key, value in HISTORY:
            eventually(lambda: self.put(leader, key, value), "the cluster takes a write")
        self.wait_for_content(members, self.expected())

    def write_late(self, old_leader: str) -> None:
        """The cluster will lose these writes, but the steps must save them."""
        self.with_late = {**self.content(old_leader), **LATE}
        require(all(self.store_value(old_leader, *pair) for pair in LATE.items()), "the old leader takes no writes")

    def verify(self, trial: Trial, leader: str, members: Iterable[str]) -> None:
        """The end of a drill: each member has exactly what was acknowledged, and then gets a new write."""
        members, kept = list(members), self.expected()
        self.wait_for_content(members, kept)
        eventually(lambda: self.put(leader, f"new{len(self.acknowledged)}"), "the cluster takes a new write")
        self.wait_for_content(members, self.expected())
        deleted = sum(value is None for value in self.acknowledged.values())
        trial.data = f"exactly the {len(kept)} keys, not the {deleted} deleted ones; a new write"

    def verify_copy(self, trial: Trial) -> None:
        self.wait_for_content(["copy"], self.with_late)
        trial.data += f"; {len(LATE)} late keys in the copy"
