"""wrong.py HOW: a program on the bare protocol that makes one mistake, at the first wake-up of n2."""

import json
import os
import sys
import time
from typing import Any

how = sys.argv[1]
answers = os.fdopen(3, "w", buffering=1)
print('{"protocol": 1, "name": "wrong", "messages": ["Ping"], "invariants": []}', file=answers)
starts = 0
for line in sys.stdin:
    event = json.loads(line)
    answer: Any = {}
    if event["event"] == "start":
        starts += 1
        seed = event["seed"]
        # Without a leader, Conclave would repeat the run to see whether waiting helps.
        view = {"role": "leader" if event["node"] == "n1" else "follower", "term": 0, "leader": "n1"}
        answer = {"view": view, "wake": event["now"] + 1000}
    elif event["node"] != "n2":
        pass
    elif how == "sometimes" and seed % 2 == 0:
        sys.exit("an even seed")
    elif how == "clock":
        answer = {"store": time.time_ns()}
    elif how == "global":
        answer = {"store": starts}
    elif how == "hash":
        answer = {"store": hash("word")}
    print(json.dumps(answer), file=answers)
