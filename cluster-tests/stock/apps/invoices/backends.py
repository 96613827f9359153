"""The clients of MongoDB and etcd that the three programs share."""
import logging

import etcd3
import pymongo

logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")

database = pymongo.MongoClient(
    "mongodb://billing-2,billing-3/?replicaSet=billing&w=majority&wtimeoutMS=3000&socketTimeoutMS=30000"
).billing


def connect_etcd():
    options = [("grpc.keepalive_time_ms", 10000), ("grpc.keepalive_timeout_ms", 5000), ("grpc.max_reconnect_backoff_ms", 2000)]
    return etcd3.client("etcd.corp.test", timeout=3, grpc_options=options)
