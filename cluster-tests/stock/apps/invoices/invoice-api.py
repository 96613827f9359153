#!/usr/bin/python3
"""The customers' API: issues and lists invoices, and stores receipts."""
import socket
import struct
import time

import flask
import waitress

import jobs
from backends import connect_etcd, database

app = flask.Flask("invoice-api")
etcd = connect_etcd()


def scan(content):
    with socket.socket(socket.AF_UNIX) as clamd:
        clamd.settimeout(5)
        clamd.connect("/run/clamav/clamd.ctl")
        clamd.sendall(b"nINSTREAM\n" + struct.pack("!I", len(content)) + content + bytes(4))
        return clamd.makefile().readline().strip()


@app.post("/customers/<int:customer>/invoices")
def issue(customer):
    # The key's version counts its writes, so no two invoices get the same number.
    number = etcd.put("/numbers/invoice", str(customer), prev_kv=True).prev_kv.version + 1
    database.invoices.insert_one({"_id": number, "customer": customer, "status": "issued", "issued": time.time()})
    jobs.submit("render", number)
    return {"number": number}, 201


@app.get("/customers/<int:customer>/invoices")
def recent(customer):
    return {"invoices": list(database.invoices.find({"customer": customer}).sort("_id", -1).limit(20))}


@app.get("/invoices/<int:number>")
def show(number):
    return database.invoices.find_one(number) or flask.abort(404)


@app.post("/customers/<int:customer>/receipts")
def upload(customer):
    content = flask.request.get_data()
    verdict = scan(content)
    if verdict.endswith("FOUND"):
        return {"error": "The file contains a virus."}, 422
    if not verdict.endswith("OK"):
        raise RuntimeError(f"clamd answered {verdict!r}")
    database.receipts.insert_one({"customer": customer, "content": content})
    return {}, 201


waitress.serve(app, unix_socket="/run/invoices/api.sock", unix_socket_perms="666", threads=12)
