"""Answers users, and publishes their bookings. It logs nothing."""
import http.server
import threading

import pika
import psycopg2

lock = threading.Lock()
channels = []


def publish(depot: str) -> None:
    with lock:
        try:
            if not channels:
                login = pika.PlainCredentials("app", "app")
                channels.append(pika.BlockingConnection(pika.ConnectionParameters("rabbitmq", credentials=login)).channel())
                channels[0].confirm_delivery()
            for queue in ("labels", "invoices"):
                channels[0].basic_publish("", queue, depot)
        except pika.exceptions.AMQPError:
            channels.clear()
            raise


def find_city(depot: str) -> str:
    connection = psycopg2.connect(host="postgres", dbname="parcels", user="app", password="app", connect_timeout=3)
    try:
        cursor = connection.cursor()
        cursor.execute("SELECT city FROM depots WHERE id = %s", [depot])
        return cursor.fetchone()[0]
    finally:
        connection.close()


class Intake(http.server.BaseHTTPRequestHandler):
    def answer(self, work) -> None:
        try:
            work(self.path.split("/")[2])
            self.send_response(204)
        except (pika.exceptions.AMQPError, psycopg2.Error, OSError):
            self.send_response(503)
        self.end_headers()

    def do_GET(self) -> None:
        self.answer(find_city)

    def do_POST(self) -> None:
        self.answer(publish)

    def log_message(self, *arguments) -> None:
        pass


http.server.ThreadingHTTPServer(("", 80), Intake).serve_forever()
