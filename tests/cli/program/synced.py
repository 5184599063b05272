"""Stores at each campaign, and prints each `synced` with the number of stores since its start."""
import json
import os
import sys

answers = os.fdopen(3, "w", buffering=1)
hello = {"protocol": 1, "name": "synced", "invariants": [], "messages": ["Ask"], "events": ["synced", "campaign"]}
print(json.dumps(hello), file=answers)
stores: dict[str, int] = {}
for line in sys.stdin:
    event = json.loads(line)
    node = event["node"]
    answer: dict[str, object] = {}
    if event["event"] == "start":
        stores[node] = 0
        answer = {"view": {"role": "follower"}}
    elif event["event"] == "campaign":
        stores[node] += 1
        answer = {"store": stores[node], "send": [{"to": "n2", "type": "Ask", "after_sync": True}]}
    elif event["event"] == "synced":
        print("synced", event["count"], "of", stores[node])
    print(json.dumps(answer), file=answers)
