"""A member of a pyraft cluster that prints its role. Usage: python3 pyraft_member.py NAME NAME=ADDRESS:PORT,..."""

import sys

from pyraft import raft

members = dict(member.split("=") for member in sys.argv[2].split(","))
node = raft.RaftNode(sys.argv[1], members.pop(sys.argv[1]), members)
for role in "leader", "follower", "candidate":
    node.worker.handler[f"on_{role}"] = lambda node, role=role: print(role, "in term", node.term)
node.start()
node.join()
