"""A virtual clock for asyncio, so that existing code needs glue only for its transport and storage.

Import this module before that code: it replaces time.time(), time.monotonic() and their kin.
"""

import asyncio
import contextlib
import heapq
import io
import itertools
import math
import time
from collections import deque
from collections.abc import Awaitable, Callable, Mapping
from contextvars import Context
from typing import Any

from . import Node, Operation, Reply

__all__ = ["AsyncNode"]

_EPOCH = 1_700_000_000  # time.time() at the start of a run


class _Loop(asyncio.AbstractEventLoop):
    """Has callbacks, timers and tasks. Sockets and threads raise NotImplementedError."""

    def __init__(self, node: Node) -> None:
        self.node = node
        self.ready: deque[asyncio.Handle] = deque()
        self.timers: list[tuple[int, int, asyncio.TimerHandle]] = []
        self.order = itertools.count()
        self.tasks: dict[asyncio.Task[Any], None] = {}  # the garbage collector must not end a task
        self.ended: list[asyncio.Task[Any]] = []
        self.error: BaseException | None = None

    def time(self) -> float:
        return self.node.now

    def call_soon[*Args](self, callback: Callable[[*Args], object], *args: *Args, context: Context | None = None) -> asyncio.Handle:
        self.ready.append(asyncio.Handle(callback, args, self, context))
        return self.ready[-1]

    def call_later[*Args](
        self, delay: float, callback: Callable[[*Args], object], *args: *Args, context: Context | None = None
    ) -> asyncio.TimerHandle:
        return self.call_at(self.time() + delay, callback, *args, context=context)

    def call_at[*Args](
        self, when: float, callback: Callable[[*Args], object], *args: *Args, context: Context | None = None
    ) -> asyncio.TimerHandle:
        handle = asyncio.TimerHandle(when, callback, args, self, context)
        if when < 4e9:  # later than any run
            # Never early: code that sleeps for the rest of its time would spin.
            due = math.floor(when * 1e9)
            heapq.heappush(self.timers, (due + (due / 1e9 < when), next(self.order), handle))
        return handle

    def create_future(self) -> asyncio.Future[Any]:
        return asyncio.Future(loop=self)

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        task: asyncio.Task[Any] = asyncio.Task(coro, loop=self, **options)
        self.tasks[task] = None
        task.add_done_callback(self.ended.append)
        return task

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        if "handle" in context:  # other reports come from the garbage collector, at any time
            self.error = self.error or context["exception"]

    def get_debug(self) -> bool:
        return False

    def is_running(self) -> bool:
        return True

    def is_closed(self) -> bool:
        return False

    def _timer_handle_cancelled(self, handle: asyncio.TimerHandle) -> None:
        """next_due() drops it."""

    def next_due(self) -> int | None:
        while self.timers and self.timers[0][2].cancelled():
            heapq.heappop(self.timers)
        return self.timers[0][0] if self.timers else None

    def run_ready(self) -> None:
        """Runs until all tasks wait. Raises the exception of a callback, or of a task that nobody awaits."""
        while self.ready:
            handle = self.ready.popleft()
            if not handle.cancelled():
                handle._run()
            if self.error is not None:
                raise self.error
        for task in self.ended:
            del self.tasks[task]
            if getattr(task, "_log_traceback", False):  # nobody has asked for its exception
                task.result()
        self.ended.clear()


class AsyncNode(Node):
    """A node with an event loop of its own. Start tasks in on_start() and on_message()."""

    def __init__(self, start: Mapping[str, Any]) -> None:
        super().__init__(start)
        self._loop = _Loop(self)  # type: ignore[abstract]

    def ask(self, op: Operation, key: str, **fields: Any) -> asyncio.Future[Reply]:
        """Like request(). The reply may never come, so use asyncio.wait_for()."""
        reply = self._loop.create_future()
        self.request(op, key, then=lambda body: None if reply.done() else reply.set_result(body), **fields)
        return reply

    def _handle(self, event: Mapping[str, Any]) -> None:
        loop = self._loop
        asyncio._set_running_loop(loop)
        super()._handle(event)
        while event["event"] == "wake" and loop.timers and loop.timers[0][0] <= event["now"]:
            loop.ready.append(heapq.heappop(loop.timers)[2])
        loop.run_ready()

    def _answer_write(self, write: int, index: int | None | Awaitable[int | None]) -> None:
        async def answer_later(pending: Awaitable[int | None]) -> None:
            self._answer_write(write, await pending)

        if isinstance(index, Awaitable):
            self._loop.create_task(answer_later(index))
        else:
            super()._answer_write(write, index)

    def _wake(self) -> int | None:
        return min((max(0, due) for due in (super()._wake(), self._loop.next_due()) if due is not None), default=None)

    def _end(self) -> None:
        """Else the garbage collector would run the `finally` blocks of the tasks during another node's event."""
        asyncio._set_running_loop(self._loop)
        with contextlib.redirect_stdout(io.StringIO()):
            for task in list(self._loop.tasks):
                coroutine: Any = task.get_coro()
                with contextlib.suppress(Exception, asyncio.CancelledError):
                    coroutine.close()


def _replace_clock(name: str, read: Callable[[Node], float]) -> None:
    def seconds() -> float:
        loop = asyncio._get_running_loop()
        return read(loop.node) if isinstance(loop, _Loop) else real()

    real: Callable[[], float] = getattr(time, name)
    setattr(time, name, seconds)
    setattr(time, name + "_ns", lambda: round(seconds() * 1e9))


_replace_clock("monotonic", lambda node: node.now)
_replace_clock("perf_counter", lambda node: node.now)
_replace_clock("time", lambda node: _EPOCH + node.wall)
