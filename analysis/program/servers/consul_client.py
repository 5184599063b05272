"""A client of Consul's key-value store. Usage: python3 consul_client.py HOST,..."""

import http.client
import itertools
import json
import signal
import sys
import time
from typing import Any

stops: list[int] = []
signal.signal(signal.SIGTERM, lambda number, _: stops.append(number))
hosts = sys.argv[1].split(",")


def ask(method: str, path: str) -> Any:
    """Returns the answer of one server. After a failure, it returns None and takes the next server."""
    connection = http.client.HTTPConnection(hosts[0], 8500, timeout=1)
    try:
        connection.request(method, "/v1/kv/numbers/" + path)
        answer = connection.getresponse()
        if answer.status in (200, 404):  # 404: there is no key
            return json.loads(answer.read() or "[]")
        print(answer.status, answer.read())
    except (OSError, http.client.HTTPException) as error:
        print(repr(error))
    finally:
        connection.close()
    hosts.append(hosts.pop(0))
    return None


for number in itertools.count(1):
    if stops:
        break
    print("tried", number)
    if ask("PUT", str(number)) is True:
        print("acknowledged", number)
    time.sleep(0.5)

while (keys := ask("GET", "?keys&consistent")) is None:
    time.sleep(1)
for value in sorted(int(key.split("/")[1]) for key in keys):
    print("found", value)
print("done")
