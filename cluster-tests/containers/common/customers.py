"""Plays customers for the load generator, outside the hosts.

GET /PORT/JOURNEY runs one journey against the site on that port. The status is its outcome, including any asynchronous work.
"""
import http.client
import http.server
import json
import time

HOST = "10.77.0.1"
FRONT_END_FAILED, DEVICE_FAILED, NEVER_FINISHED = 502, 503, 504


class Failure(Exception):
    """Has a status and a reason."""


def exchange(connection, method, path, body=None, headers=None):
    """Returns the response and its content, and closes the connection."""
    try:
        connection.request(method, path, body, headers or {})
        response = connection.getresponse()
        content = response.read()
    except (OSError, http.client.HTTPException) as error:
        raise Failure(FRONT_END_FAILED, f"{method} {path}: {error!r}") from error
    finally:
        connection.close()
    if response.status >= 400:
        raise Failure(FRONT_END_FAILED, f"{method} {path}: {response.status}")
    return response, json.loads(content) if "json" in response.getheader("Content-Type", "") else content


def call(port, method, path, body=None, headers=None):
    connection = http.client.HTTPConnection(HOST, port, timeout=5)
    return exchange(connection, method, path, body and json.dumps(body), {"Content-Type": "application/json", **(headers or {})})[1]


def wait_until(finished):
    for pause in 0.5, 1.5, 2.5, 3:
        time.sleep(pause)
        if finished():
            return
    raise Failure(NEVER_FINISHED, "gave up waiting")


def serve(*journeys):
    by_name = {journey.__name__: journey for journey in journeys}

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            _, port, name = self.path.split("/")
            status = 200
            try:
                by_name[name](int(port))
            except Failure as failure:
                status = failure.args[0]
                print(time.strftime("%T"), self.path, *failure.args, flush=True)
            self.send_response_only(status)
            self.send_header("Content-Length", "0")
            try:
                self.end_headers()
            except ConnectionError:
                pass  # The load generator has already counted a timeout.

    http.server.ThreadingHTTPServer.request_queue_size = 128
    http.server.ThreadingHTTPServer(("127.0.0.1", 8700), Handler).serve_forever()
