#!/usr/bin/python3
"""Uploads each rendered invoice to the tax office's gateway."""
import pathlib
import subprocess
import time

import jobs
from backends import database

SFTP = ["sftp", "-b", "-", "-o", "ConnectTimeout=10", "acme@tax-gateway.corp.test"]


def deliver(number):
    file = pathlib.Path(f"/srv/spool/{number}.ps")
    if database.invoices.find_one(number)["status"] != "delivered":
        subprocess.run(SFTP, input=f"put {file}\n".encode(), stdout=subprocess.DEVNULL, check=True, timeout=30)
        database.invoices.update_one({"_id": number}, {"$set": {"status": "delivered", "delivered": time.time()}})
    file.unlink(missing_ok=True)


jobs.work(deliver)
