"""The buyers and sellers of eta."""
import base64
import random
import string

from customers import FRONT_END_FAILED, Failure, call, serve, wait_until

PHOTO = base64.b64encode(b"P6\n96 72\n255\n" + random.randbytes(96 * 72 * 3)).decode()
DESCRIPTIONS = "Hardly used.", "As good as new \N{THUMBS UP SIGN}"


def browse(port):
    call(port, "GET", call(port, "GET", f"/api/listings/{random.randint(1, 30)}")["thumbnail"])


def search(port):
    if not call(port, "GET", f"/api/search?q=bicycle+{random.randint(1, 30)}"):
        raise Failure(FRONT_END_FAILED, "the search found nothing")


def post(port):
    title = "".join(random.choices(string.ascii_lowercase, k=10))
    return call(port, "POST", "/api/listings", {"title": title, "description": random.choice(DESCRIPTIONS), "photo": PHOTO})["id"]


def sell(port):
    number = post(port)
    wait_until(lambda: call(port, "GET", f"/api/listings/{number}")["live"])


serve(browse, search, post, sell)
