import pymongo
from pymongo import errors, monitoring
from tally import *


class Listener(monitoring.CommandListener):
    def started(self, event):
        pass

    def succeeded(self, event):
        failure = event.reply.get("writeErrors", [None])[0]
        if event.connection_id[0] == PACED and event.command_name != "endSessions":
            saw(PACED, f"REJECTED {failure['code']}" if failure else event.command_name.upper())

    def failed(self, event):
        saw(PACED, ("ERROR " if event.failure["code"] == 50 else "REJECTED ") + str(event.failure["code"]))


def connect(address, **options):
    return pymongo.MongoClient(address, event_listeners=[Listener()], heartbeatFrequencyMS=1000, **options)


with connect(PACED) as client:
    users = client[SECRET][SECRET]
    for work in [
        lambda: users.insert_many([{"_id": f"{SECRET}{number}", SECRET: SECRET * 30} for number in range(150)]),
        lambda: users.insert_one({"_id": SECRET + "1"}),
        lambda: list(users.find()),
        lambda: users.find_one({"_id": SECRET}),
        lambda: users.update_one({"_id": SECRET + "2"}, {"$set": {SECRET: SECRET}}),
        lambda: users.find_one_and_delete({"_id": SECRET + "2"}),
        lambda: users.count_documents({}),
        lambda: users.find_one({"$" + SECRET: SECRET}),
        lambda: users.find_one({"$expr": {"$gt": [{"$reduce": {"input": {"$range": [0, {"$add": [99_000, {"$strLenCP": "$_id"}]}]}, "initialValue": 0, "in": "$$value"}}, 0]}}, max_time_ms=20),
        lambda: client[SECRET].command(SECRET),
        lambda: client[SECRET].create_collection("events", capped=True, size=4096).insert_one({SECRET: SECRET}),
    ]:
        try:
            work()
        except errors.PyMongoError:
            pass
try:
    connect(PACED, username=SECRET, password=SECRET)[SECRET].command("ping")
except errors.OperationFailure:
    pass

with connect(IDLE) as client:
    events = client[SECRET].events.find(cursor_type=pymongo.CursorType.TAILABLE_AWAIT)
    for _ in range(4):
        next(events, None)
    saw(IDLE, "out", times=0)
