"""A client of MongoDB. Usage: python3 mongodb_client.py HOST,... WRITE_CONCERN"""

import itertools
import signal
import sys
import time

from pymongo import MongoClient
from pymongo.errors import PyMongoError

stops: list[int] = []
signal.signal(signal.SIGTERM, lambda number, _: stops.append(number))
options = "serverSelectionTimeoutMS=2000&connectTimeoutMS=2000&socketTimeoutMS=2000"
numbers = MongoClient(f"mongodb://{sys.argv[1]}/?replicaSet=rs&w={sys.argv[2]}&{options}").test.numbers

for number in itertools.count(1):
    if stops:
        break
    print("tried", number)
    try:
        numbers.insert_one({"_id": number})
        print("acknowledged", number)
    except PyMongoError as error:
        print(repr(error))
    time.sleep(0.5)

while True:
    try:
        values = sorted(document["_id"] for document in numbers.find())
        break
    except PyMongoError as error:
        print(repr(error))
        time.sleep(1)
for value in values:
    print("found", value)
print("done")
