"""Celery's tasks, and the database connection of each process."""
import functools
import random
import time

import celery
import psycopg2

app = celery.Celery("tasks", broker="redis://redis/0")


@functools.cache
def connection():
    opened = psycopg2.connect("host=db.cloud.test dbname=bookshop user=app password=app")
    opened.autocommit = True
    return opened


def query(statement, *values):
    if connection().closed:
        connection.cache_clear()
    with connection().cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall()


@app.task(bind=True)
def send_receipt(self, receipt):
    # Healthy workers also retry a few tasks, and fail a few.
    if random.random() < 0.03:
        raise self.retry(countdown=2)
    if random.random() < 0.01:
        raise ValueError("the customer has no valid address")
    query("UPDATE orders SET receipt_sent = true WHERE id = %s RETURNING id", receipt["order"])


@app.task
def export_orders(seconds):
    time.sleep(seconds)
