"""Stores a label for each booking, on one lasting connection."""
import psycopg2

from consumer import consume

connections = []


def label(depot: int) -> None:
    # each message
    if not connections or connections[0].closed:
        connections[:] = [psycopg2.connect(host="postgres", dbname="parcels", user="app", password="app")]
    with connections[0] as transaction:
        cursor = transaction.cursor()
        cursor.execute("SELECT city FROM depots WHERE id = %s", [depot])
        cursor.execute("INSERT INTO labels (depot, city) VALUES (%s, %s)", [depot, cursor.fetchone()[0]])


consume("labels", label, (psycopg2.Error,))
