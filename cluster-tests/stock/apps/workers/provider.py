"""A payment provider's HTTPS API. It reads requests but does not answer them while /run/hang exists."""
import http.server
import os
import ssl
import time


class Charges(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        time.sleep(0.05)
        while os.path.exists("/run/hang"):
            time.sleep(0.5)
        self.send_response(204)
        self.end_headers()


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/etc/ssl/site.pem", "/etc/ssl/site.key")
server = http.server.ThreadingHTTPServer(("", 443), Charges)
server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
server.serve_forever()
