"""Charges for each booking, on a new connection to the provider, and stores an invoice."""
import urllib.request

import pymysql

from consumer import consume

database = pymysql.connect(host="mariadb", database="parcels", user="app", password="app", autocommit=True, defer_connect=True)


def bill(depot: int) -> None:
    urllib.request.urlopen("https://api.payments.test/charges", data=b"amount=5", timeout=10).close()
    if not database.open:
        database.connect()
    database.cursor().execute("INSERT INTO invoices (depot) VALUES (%s)", [depot])


consume("invoices", bill, (pymysql.Error, OSError))
