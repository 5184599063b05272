"""client.py redis|postgres PORT LOCK TTL: waits for a lock, prints "holds", and keeps the lock until SIGTERM."""
import signal
import sys
from collections.abc import Callable

HOST = "127.0.0.1"


def hold(renew: Callable[[], object], ttl: int) -> None:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
    print("holds", flush=True)
    while signal.sigtimedwait([signal.SIGTERM], ttl / 3) is None:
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


if __name__ == "__main__":
    {"redis": with_redis, "postgres": with_postgres}[sys.argv[1]](*map(int, sys.argv[2:]))
