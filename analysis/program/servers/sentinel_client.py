"""A client of Redis with Sentinels. Usage: python3 sentinel_client.py SENTINEL,... REPLICAS_TO_WAIT_FOR"""

import itertools
import signal
import sys
import time

import redis

stops: list[int] = []
signal.signal(signal.SIGTERM, lambda number, _: stops.append(number))
sentinels = redis.Sentinel([(host, 26379) for host in sys.argv[1].split(",")], socket_timeout=1)
primary, replicas = sentinels.master_for("primary"), int(sys.argv[2])

for number in itertools.count(1):
    if stops:
        break
    print("tried", number)
    try:
        commands = primary.pipeline(transaction=False)  # WAIT covers only the writes of its own connection
        commands.sadd("values", number)
        commands.wait(replicas, 500)
        if commands.execute()[1] >= replicas:
            print("acknowledged", number, "by", primary.connection_pool.master_address[0])
    except redis.RedisError as error:
        print(error)
    time.sleep(0.2)

while True:
    try:
        values = sentinels.master_for("primary").smembers("values")
        break
    except redis.RedisError as error:
        print(error)
        time.sleep(0.5)
for value in sorted(map(int, values)):
    print("found", value)
print("done")
