"""A member of a PySyncObj cluster that prints its role. Usage: python3 syncobj.py ME:PORT PEER:PORT,..."""

import sys
import time

from pysyncobj import SyncObj, SyncObjConf


def print_role(old: int, new: int) -> None:
    print(["follower", "candidate", "leader"][new], "in term", node.getStatus()["raft_term"])


settings = SyncObjConf(onStateChanged=print_role, journalFile="journal", bindAddress=sys.argv[1])
node = SyncObj(sys.argv[1], sys.argv[2].split(","), settings)
while True:
    time.sleep(3600)
