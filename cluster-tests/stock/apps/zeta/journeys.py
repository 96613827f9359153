"""The customers and staff of zeta, and mocks of its mail relay and its chat service. The argument is the lab's state directory."""
import http.client
import http.server
import json
import pathlib
import queue
import random
import re
import smtplib
import socketserver
import ssl
import sys
import threading
import time
import uuid

from customers import DEVICE_FAILED, FRONT_END_FAILED, HOST, Failure, exchange, serve, wait_until

STATE = pathlib.Path(sys.argv[1])
TLS = ssl.create_default_context(cafile=STATE / "ca.pem")
# Request Tracker locks a session for each request, so nobody shares one.
sessions = queue.LifoQueue()
delivered = set()


def request(port, method, path, body=None, headers=None):
    connection = http.client.HTTPSConnection(HOST, port, timeout=5, context=TLS)
    return exchange(connection, method, "/rt/" + path, body, {"Host": "help.corp.test", "User-Agent": "Mozilla/5.0", **(headers or {})})


def log_in(port):
    form = {"Content-Type": "application/x-www-form-urlencoded"}
    response, content = request(port, "POST", "REST/1.0/", "user=agent&pass=agent-password", form)
    if b" 200 Ok" not in content:
        raise Failure(FRONT_END_FAILED, f"login: {content[:80]}")
    return response.getheader("Set-Cookie").split(";")[0]


def as_agent(port, method, path, body=None):
    try:
        cookie = sessions.get_nowait()
    except queue.Empty:
        cookie = log_in(port)
    answer = request(port, method, "REST/2.0/" + path, body and json.dumps(body), {"Cookie": cookie, "Content-Type": "application/json"})[1]
    sessions.put(cookie)
    return answer


def front(port):
    if b'name="pass"' not in request(port, "GET", "")[1]:
        raise Failure(FRONT_END_FAILED, "the front page has no login form")


def ticket(port):
    as_agent(port, "GET", f"ticket/{random.randint(1, 30)}")


def search(port):
    as_agent(port, "GET", f"tickets?query=Subject+LIKE+'Order+{random.randint(1, 30)}'&fields=Subject,Status&per_page=5")


def reply(port):
    reference = "ref-" + uuid.uuid4().hex
    as_agent(port, "POST", f"ticket/{random.randint(1, 30)}/correspond", {"Content": f"It has shipped: {reference}", "ContentType": "text/plain"})
    wait_until(lambda: reference in delivered)


def mail(_):
    reference, sender = "ref-" + uuid.uuid4().hex, f"customer{random.randint(1, 30)}@customers.test"
    message = f"From: {sender}\nTo: support@corp.test\nSubject: Where is my parcel?\nMessage-ID: <{reference}@customers.test>\n\n{reference}\n"
    try:
        with smtplib.SMTP("10.77.0.2", local_hostname="out.customers.test", timeout=5) as server:
            server.sendmail(sender, "support@corp.test", message)
    except OSError as error:
        raise Failure(DEVICE_FAILED, repr(error)) from error
    wait_until(lambda: reference in delivered)


class Relay(socketserver.StreamRequestHandler):
    """Notes the references in the mail that it accepts. A bounce does not count."""

    def handle(self):
        self.wfile.write(b"220 smtp.postrelay.test ESMTP\r\n")
        bounce = False
        for line in self.rfile:
            if line.startswith(b"QUIT"):
                self.wfile.write(b"221 Bye\r\n")
                return
            if line.startswith(b"MAIL"):
                bounce = b"<>" in line
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 Go ahead\r\n")
                for text in self.rfile:
                    if text == b".\r\n":
                        break
                    if not bounce:
                        delivered.update(re.findall(r"ref-[0-9a-f]{32}", text.decode("latin-1")))
            self.wfile.write(b"250 OK\r\n")


class Chat(http.server.BaseHTTPRequestHandler):
    """Waits while the file chat-waits exists."""

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        while (STATE / "chat-waits").exists():
            time.sleep(0.5)
        self.send_response_only(204)
        self.end_headers()


for address, handler in (("203.0.113.25", 25), Relay), (("203.0.113.80", 80), Chat):
    threading.Thread(target=socketserver.ThreadingTCPServer(address, handler).serve_forever, daemon=True).start()
serve(front, ticket, search, reply, mail)
