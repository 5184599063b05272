"""A client of ZooKeeper. Usage: python3 zookeeper_client.py HOST:PORT,..."""

import itertools
import signal
import sys
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError

stops: list[int] = []
signal.signal(signal.SIGTERM, lambda number, _: stops.append(number))
zookeeper = KazooClient(sys.argv[1], connection_retry={"max_tries": -1, "max_delay": 1})
zookeeper.start_async()

for number in itertools.count(1):
    if stops:
        break
    print("tried", number)
    try:
        _, stat = zookeeper.create_async(f"/{number}", include_data=True).get(timeout=1)
        print("acknowledged", number, "in term", stat.czxid >> 32)  # the leader's epoch
    except (KazooException, KazooTimeoutError) as error:
        print(repr(error))
    time.sleep(0.2)

while True:
    try:
        zookeeper.set_async("/", b"").get(timeout=2)  # after a write, a read cannot be stale
        names = zookeeper.get_children_async("/").get(timeout=2)
        break
    except (KazooException, KazooTimeoutError) as error:
        print(repr(error))
        time.sleep(0.5)
for value in sorted(int(name) for name in names if name.isdigit()):
    print("found", value)
print("done")
