"""A client of PostgreSQL. Usage: python3 patroni_client.py HOST,..."""

import itertools
import signal
import sys
import time
from typing import Any

import psycopg2

stops: list[int] = []
signal.signal(signal.SIGTERM, lambda number, _: stops.append(number))


def connect() -> Any:
    """Returns a cursor on the primary."""
    connection = psycopg2.connect(
        host=sys.argv[1], user="postgres", target_session_attrs="read-write", sslmode="disable",
        connect_timeout=2, tcp_user_timeout=2000, keepalives_idle=1, keepalives_interval=1)
    connection.autocommit = True
    new = connection.cursor()
    new.execute("CREATE TABLE IF NOT EXISTS numbers (number integer)")
    return new


cursor = None
for number in itertools.count(1):
    if stops:
        break
    print("tried", number)
    try:
        cursor = cursor or connect()
        cursor.execute("INSERT INTO numbers VALUES (%s)", [number])
        print("acknowledged", number, "by", cursor.connection.info.host)
    except psycopg2.Error as error:
        print(repr(error))
        cursor = None
    time.sleep(0.5)

while True:
    try:
        cursor = connect()
        cursor.execute("SELECT number FROM numbers ORDER BY number")
        break
    except psycopg2.Error as error:
        print(repr(error))
        time.sleep(1)
for (value,) in cursor.fetchall():
    print("found", value)
print("done")
