"""Initiates a replica set. Usage: python3 mongodb_setup.py HOST,... ELECTION_TIMEOUT_MS"""

import sys

from pymongo import MongoClient
from pymongo.errors import OperationFailure

ALREADY_INITIALIZED = 23

hosts = sys.argv[1].split(",")
config = {
    "_id": "rs",
    "members": [{"_id": index, "host": host} for index, host in enumerate(hosts)],
    "settings": {"electionTimeoutMillis": int(sys.argv[2])},
}
try:
    MongoClient(hosts[0], directConnection=True).admin.command("replSetInitiate", config)
except OperationFailure as error:
    if error.code != ALREADY_INITIALIZED:  # the reply to an earlier attempt can be lost
        raise
