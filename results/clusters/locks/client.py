"""client.py redis|postgres|consul PORT LOCK TTL: waits for a lock, prints "holds", and keeps the lock until SIGTERM."""
import json
import os
import signal
import sys
import time
from collections.abc import Callable
from contextlib import closing
from http.client import HTTPConnection
from typing import Any

HOST = os.environ.get("LOCK_STORE", "127.0.0.1")
INTERVAL_WITHOUT_TTL = 2  # seconds


def hold(renew: Callable[[], object], ttl: int) -> None:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    print("holds", flush=True)
    while signal.sigtimedwait([signal.SIGTERM], ttl / 3 or INTERVAL_WITHOUT_TTL) is None:
        renew()


def with_redis(port: int, number: int, ttl: int) -> None:
    import redis  # type: ignore[import]

    with redis.Redis(HOST, port).lock(f"lock{number}", timeout=ttl) as lock:
        hold(lock.reacquire, ttl)


def with_postgres(port: int, number: int, ttl: int) -> None:
    import psycopg2

    connection = psycopg2.connect(host=HOST, port=port, user="postgres", options=f"-c idle_session_timeout={ttl}s")
    connection.autocommit = True  # a session in a transaction is not idle
    cursor = connection.cursor()
    cursor.execute("SELECT pg_advisory_lock(%s)", [number])
    hold(lambda: cursor.execute("SELECT 1"), ttl)
    cursor.execute("SELECT pg_advisory_unlock(%s)", [number])


def with_consul(port: int, number: int, ttl: int) -> None:
    def put(path: str, **body: str) -> Any:
        with closing(HTTPConnection(HOST, port)) as connection:
            connection.request("PUT", "/v1/" + path, json.dumps(body))
            answer = connection.getresponse()
            if answer.status != 200:
                raise OSError(f"{path}: {answer.read().decode()}")
            return json.load(answer)

    session = put("session/create", TTL=f"{ttl}s")["ID"]
    while not put(f"kv/lock{number}?acquire={session}"):
        time.sleep(0.5)
        put(f"session/renew/{session}")
    hold(lambda: put(f"session/renew/{session}"), ttl)
    put(f"kv/lock{number}?release={session}")


if __name__ == "__main__":
    {"redis": with_redis, "postgres": with_postgres, "consul": with_consul}[sys.argv[1]](*map(int, sys.argv[2:]))
