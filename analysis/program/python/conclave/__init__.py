"""Runs an election algorithm in Conclave: `conclave sweep … --program 'python3 my_raft.py'`.

Derive a class from Node, and pass it to run(). For code that uses asyncio, see conclave.aio.
All times are seconds.
"""

import json
import os
import random
import sys
from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any, Literal, NamedTuple

__all__ = ["Node", "Reply", "Role", "View", "run"]

Role = Literal["follower", "pre_candidate", "candidate", "leader"]
View = tuple[Role, int | None, str | None, str | None]
"""The role, the term (None: the code has no terms), the leader that the node follows, and its vote in this term."""
Reason = Literal["higher_term", "lost_quorum", "lease_expired", "transfer", "stop"]
Event = Literal["synced", "disconnect", "stop", "end", "campaign", "transfer", "forget_leader", "write"]
Operation = Literal["get", "set", "set_if_absent", "compare_and_swap", "delete", "delete_if_equal"]

_ANSWERS = 3  # file descriptor
_VIEW_KEYS = ("role", "term", "leader", "vote", "until", "reason", "last_index", "last_term", "commit_index", "commit_term")
_KNOWN_WITH = {"rank": "ranks", "rank_of": "ranks", "neighbours": "topology", "diameter": "topology"}
_encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False, check_circular=False).encode


class Reply(NamedTuple):
    """The store's answer. `value`, `version` and `ttl` describe the key after the operation."""

    ok: bool
    value: Any = None
    version: int | None = None
    ttl: float | None = None
    error: str | None = None  # "unavailable": the outcome is unknown


class Node:
    """One life of one node. After a crash, Conclave makes a new object."""

    role: Role = "follower"
    term: int = 0
    leader: str | None = None
    vote: str | None = None
    # The end of the log, if `reports` of run() names "log".
    last_index: int = 0
    last_term: int = 0
    # The last entry that is known to be committed, if `events` of run() names "write". Then the end of the log counts, too.
    commit_index: int = 0
    commit_term: int = 0

    # What the scenario asks for. These change only if `events` or `initial` of run() opts in.
    may_campaign: bool = True  # False: begin no election at the start or after a timeout; wait for on_campaign()
    initial_term: int = 0  # to begin with, if nothing is stored
    initial_vote: str | None = None
    initial_log: Sequence[int] = ()  # the term of each entry

    def __init__(self, start: Mapping[str, Any]) -> None:
        """Only run() calls this. Set up your state in on_start()."""
        self.id: str = start["node"]
        self.nodes: list[str] = start["nodes"]
        self.peers = [node for node in self.nodes if node != self.id]
        self.options: dict[str, Any] = start["options"]
        self.random = random.Random(start["seed"])
        self._event = start
        self._timers: dict[Callable[[], object], int] = {}
        self._outbox: list[str] = []
        self._stored: str | None = None
        self._shown: tuple[object, ...] | None = None
        self._role_end: tuple[int, bool] | None = None
        self._step_down_reason: Reason | None = None
        self._store_requests: list[str] = []
        self._reply_readers: dict[int, Callable[[Reply], object]] = {}
        self._request_count = 0
        self._wants_exit = False
        self._reports_log = self._takes_writes = False
        self._answered_writes: list[dict[str, int | None]] = []
        if start.get("campaigns") == "manual":
            self.may_campaign = False
        # These exist only if `knows` of run() asks for them, because other programs may have their own use for the names.
        if "ranks" in start:
            nodes, ranks = tuple(self.nodes), start["ranks"]
            self.rank_of: Callable[[str], int] = lambda node: int(ranks[nodes.index(node)])  # from 1 to n; n is the highest
            if self.id in nodes:  # a service has no rank
                self.rank: int = self.rank_of(self.id)
        if "neighbours" in start:
            self.neighbours: list[str] = start["neighbours"]
            self.diameter: int = start["diameter"]
        if "initial" in start:
            self.initial_term, self.initial_log = start["initial"]["term"], start["initial"]["log"]
            if "vote" in start["initial"]:
                self.initial_vote = start["initial"]["vote"]

    # ---- What you define ----

    def on_start(self, stored: Any) -> None:
        """`stored` is the last state that reached the disk, or None."""
        raise NotImplementedError("define on_start(self, stored)")

    def on_message(self, sender: str, kind: str, body: Any) -> None:
        """Messages can arrive late, twice, or never."""
        raise NotImplementedError("define on_message(self, sender, kind, body)")

    # The next eight are called only if `events` of run() names them.

    def on_synced(self, count: int) -> None:
        """The states of the first `count` events that called store() are durable."""

    def on_disconnect(self, peer: str) -> None:
        """The connection to a node, or to "store", has closed, or was refused."""

    def on_stop(self) -> None:
        """The node is asked to shut down. Call exit() when it is ready."""
        self.exit()

    def on_end(self) -> None:
        """This life is over. Free what it holds; nothing else has an effect."""

    def on_campaign(self) -> None:
        """Begin an election now, as if the timeout had passed. A leader never gets this event."""
        raise NotImplementedError("define on_campaign(self)")

    def on_transfer(self, to: str) -> None:
        """Hand the leadership over to this node. Only a leader gets this event."""
        raise NotImplementedError("define on_transfer(self, to)")

    def on_forget_leader(self) -> None:
        """Follow nobody for now."""
        raise NotImplementedError("define on_forget_leader(self)")

    def on_write(self) -> int | None | Awaitable[int | None]:
        """Append a client's write to the log, and return its index; None refuses it. Only a leader gets this event.

        The client has its acknowledgement when `commit_index` reaches that index. In an AsyncNode, this can be a coroutine.
        """
        raise NotImplementedError("define on_write(self)")

    def view(self) -> View:
        """Conclave checks this after each event. Override it if another object has the state."""
        has_terms = self.term != 0 or "term" in vars(self)
        return self.role, self.term if has_terms else None, self.leader, self.vote

    # ---- What you call ----

    @property
    def now(self) -> float:
        """The node's monotonic clock."""
        return float(self._event["now"] / 1e9)

    @property
    def wall(self) -> float:
        """The node's wall clock, which can jump. It begins near 0."""
        return self.now + float(self._event.get("wall_offset", 0) / 1e9)

    def send(self, to: str, kind: str, body: Any) -> None:
        """Sends at once, even if the disk is still busy. `body` is any JSON."""
        self._outbox.append(f'{{"to":{_encode(to)},"type":{_encode(kind)},"body":{_encode(body)}}}')

    def send_after_sync(self, to: str, kind: str, body: Any) -> None:
        """Sends when everything is durable that the node has stored until the end of this event."""
        self._outbox.append(
            f'{{"to":{_encode(to)},"type":{_encode(kind)},"body":{_encode(body)},"after_sync":true}}'
        )

    def store(self, state: Any) -> None:
        """Begins to replace the durable state. A crash before the sync leaves the older state."""
        if state is None:
            raise ValueError("cannot store None; store {} to forget everything")
        self._stored = _encode(state)

    def set_timer(self, delay: float, method: Callable[[], object]) -> None:
        """Calls the method once. Each method has one timer: a new time replaces the old one."""
        self._timers[method] = self._event["now"] + max(0, round(delay * 1e9))

    def clear_timer(self, method: Callable[[], object]) -> None:
        self._timers.pop(method, None)

    def request(
        self,
        op: Operation,
        key: str,
        *,
        value: Any = None,
        expect: Any = None,
        version: int | None = None,
        ttl: float | None = None,
        then: Callable[[Reply], object] | None = None,
    ) -> None:
        """Asks the store; run() needs needs="store". `then` gets the reply once, late, or never."""
        self._request_count += 1
        ns = None if ttl is None else round(ttl * 1e9)
        fields = {"id": self._request_count, "op": op, "key": key, "value": value, "expect": expect, "version": version, "ttl": ns}
        self._store_requests.append(_encode({name: field for name, field in fields.items() if field is not None}))
        if then is not None:
            self._reply_readers[self._request_count] = then

    def hold_until(self, time: float | None, *, wall: bool = False) -> None:
        """The code looks at `now` (or at `wall`) before each write, and does not write from this time on."""
        self._role_end = None if time is None else (round(time * 1e9), wall)

    def give_reason(self, reason: Reason) -> None:
        """Says why the node stops leading in this event; or "transfer" if it campaigns because its leader asked it to."""
        self._step_down_reason = reason

    def exit(self) -> None:
        """The node's process ends after this event."""
        self._wants_exit = True

    # ---- The protocol ----

    def _handle(self, event: Mapping[str, Any]) -> None:
        self._event = event
        if event["event"] == "message":
            self.on_message(event["from"], event["type"], event["body"])
        elif event["event"] == "start":
            self.on_start(event["stored"])
        elif event["event"] == "reply":
            body = event["body"]
            then = self._reply_readers.pop(body.pop("id"), None)
            ttl = body["ttl"] / 1e9 if "ttl" in body else None
            if then is not None:
                then(Reply(body["ok"], body.get("value"), body.get("version"), ttl, body.get("error")))
        elif event["event"] == "synced":
            self.on_synced(event["count"])
        elif event["event"] == "disconnect":
            self.on_disconnect(event["peer"])
        elif event["event"] == "stop":
            self.on_stop()
        elif event["event"] == "end":
            self.on_end()
        elif event["event"] == "campaign":
            self.on_campaign()
        elif event["event"] == "transfer":
            self.on_transfer(event["to"])
        elif event["event"] == "forget_leader":
            self.on_forget_leader()
        elif event["event"] == "write":
            self._answer_write(event["id"], self.on_write())
        elif self._timers:
            first = min(self._timers, key=self._timers.__getitem__)
            if self._timers[first] <= event["now"]:
                del self._timers[first]
                first()

    def _answer_write(self, write: int, index: int | None | Awaitable[int | None]) -> None:
        if index is not None and not isinstance(index, int):
            raise TypeError("on_write() must return an index, or None")
        self._answered_writes.append({"id": write, "index": index})

    def _wake(self) -> int | None:
        return min(self._timers.values()) if self._timers else None

    def _end(self) -> None:
        """The node has crashed, or its run is over."""

    def _role_end_ns(self) -> int | None:
        if self._role_end is None:
            return None
        time, wall = self._role_end
        return max(0, time - int(self._event.get("wall_offset", 0)) if wall else time)

    def _answer(self) -> str:
        wake = self._wake()
        view: tuple[object, ...] = (*self.view(), self._role_end_ns(), self._step_down_reason)
        if self._reports_log or self._takes_writes:
            view += (self.last_index, self.last_term)
        if self._takes_writes:
            view += (self.commit_index, self.commit_term)
        self._step_down_reason = None
        answer = '{"wake":null' if wake is None else f'{{"wake":{wake}'
        if view != self._shown:
            self._shown = view
            answer += ',"view":' + _encode(dict(zip(_VIEW_KEYS, view)))
        if self._stored is not None:
            answer += ',"store":' + self._stored
            self._stored = None
        if self._outbox:
            answer += f',"send":[{",".join(self._outbox)}]'
            self._outbox.clear()
        if self._store_requests:
            answer += f',"requests":[{",".join(self._store_requests)}]'
            self._store_requests.clear()
        if self._answered_writes:
            answer += ',"writes":' + _encode(self._answered_writes)
            self._answered_writes.clear()
        return answer + (',"exit":true}\n' if self._wants_exit else "}\n")


def _write(line: str) -> None:
    rest = line.encode()
    while rest:
        rest = rest[os.write(_ANSWERS, rest) :]


def _serve(node_class: type[Node], times: Sequence[str], reports_log: bool, takes_writes: bool) -> None:
    nodes: dict[str, Node] = {}
    decode = json.JSONDecoder().raw_decode
    for line in sys.stdin.buffer:
        event = decode(line.decode())[0]
        if event["event"] == "start":
            for name in times:
                ns = event["options"][name]
                event["options"][name] = (ns[0] / 1e9, ns[1] / 1e9) if isinstance(ns, list) else ns / 1e9
            if event["node"] in nodes:
                nodes[event["node"]]._end()
            random.seed(event["seed"] + 2**32)  # another stream than that of Node.random
            nodes[event["node"]] = node_class(event)
            nodes[event["node"]]._reports_log = reports_log
            nodes[event["node"]]._takes_writes = takes_writes
        node = nodes[event["node"]]
        node._handle(event)
        _write(node._answer())


def _hint(error: Exception, knows: Sequence[str]) -> str:
    is_of_node = isinstance(error, AttributeError) and isinstance(getattr(error, "obj", None), Node)
    word = _KNOWN_WITH.get(getattr(error, "name", "")) if is_of_node else None
    return "" if word is None or word in knows else f"; add '{word}' to `knows` of conclave.run()"


def run(
    node_class: type[Node],
    *,
    name: str,
    invariants: Sequence[str],
    messages: Sequence[str] = (),
    heartbeats: Sequence[str] = (),
    options: Mapping[str, bool | int | str | Sequence[str]] | None = None,
    patience: str | None = None,
    assumes: Sequence[str] | None = None,
    needs: Literal["majority", "store", "nobody"] | None = None,
    events: Sequence[Event] | None = None,
    drift_bound: str | None = None,
    initial: Sequence[Literal["term", "vote", "log"]] | None = None,
    reports: Sequence[Literal["term", "vote", "log"]] | None = None,
    aliases: Mapping[str, str] | None = None,
    guard: Literal["none", "fencing", "quorum"] | None = None,
    knows: Sequence[Literal["ranks", "topology"]] | None = None,
) -> None:
    """Serves Conclave until it ends. The arguments are the first line of the protocol.

    An option's default gives its type: True, 3, "50ms", "150ms..300ms" or ["first", "second"].
    In `knows`, "ranks" gives each node `rank` and `rank_of()`, and "topology" gives it `neighbours` and `diameter`.
    """
    if "CONCLAVE_PROTOCOL" not in os.environ:
        sys.exit(f"Start it with: conclave run swarm --program 'python3 {sys.argv[0]}'")
    defaults = dict(options or {})
    hello = {
        "protocol": 1,
        "name": name,
        "messages": messages,
        "heartbeats": heartbeats,
        "options": defaults,
        "patience": patience,
        "invariants": invariants,
        "assumes": assumes,
    }
    more = {"needs": needs, "events": events, "drift_bound": drift_bound, "initial": initial, "reports": reports, "aliases": aliases,
            "guard": guard, "knows": knows}
    _write(_encode({**hello, **{key: value for key, value in more.items() if value is not None}}) + "\n")
    try:
        times = [option for option, default in defaults.items() if isinstance(default, str)]
        _serve(node_class, times, "log" in (reports or ()), "write" in (events or ()))
    except Exception as error:
        sys.excepthook(type(error), error, error.__traceback__)
        _write(_encode({"error": f"{type(error).__name__}: {error}{_hint(error, knows or ())}"}) + "\n")
        sys.exit(1)
