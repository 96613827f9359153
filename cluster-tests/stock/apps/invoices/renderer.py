#!/usr/bin/python3
"""Typesets each invoice into the spool directory."""
import pathlib
import subprocess

import jobs
from backends import connect_etcd, database

etcd = connect_etcd()


def render(number):
    invoice = database.invoices.find_one(number)
    letterhead, _ = etcd.get("/settings/letterhead")
    text = f".ce\n{letterhead.decode()}\n.sp 2\nInvoice {number} for customer {invoice['customer']}\n"
    document = subprocess.run(["groff", "-Tps"], input=text.encode(), stdout=subprocess.PIPE, check=True, timeout=20).stdout
    pathlib.Path(f"/srv/spool/{number}.ps").write_bytes(document)
    database.invoices.update_one({"_id": number, "status": "issued"}, {"$set": {"status": "rendered"}})
    jobs.submit("deliver", number)


jobs.work(render)
