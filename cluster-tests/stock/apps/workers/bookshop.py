"""The site. An order calls the payment provider and queues a Celery task, and a review queues an RQ job."""
import flask
import redis
import requests
import rq

import tasks
from tasks import query

# at start
app = flask.Flask(__name__)
reviews = rq.Queue(connection=redis.Redis("redis", db=1))


@app.get("/")
def front_page():
    return {"books": query("SELECT id, title FROM books LIMIT 10")}


@app.get("/books/<int:book>")
def show_book(book):
    # each request
    return {"book": query("SELECT title, price FROM books WHERE id = %s", book) or flask.abort(404)}


@app.post("/books/<int:book>/orders")
def create_order(book):
    requests.post("https://api.payments.test/v1/charges", json={"book": book}, timeout=20).raise_for_status()
    [(order,)] = query("INSERT INTO orders (book) VALUES (%s) RETURNING id", book)
    tasks.send_receipt.delay({"order": order})
    return {"order": order}, 201


@app.post("/books/<int:book>/reviews")
def create_review(book):
    reviews.enqueue("reviews.count_review", book)
    return {}, 202
