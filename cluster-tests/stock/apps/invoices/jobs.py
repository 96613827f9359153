"""Background jobs over Gearman's binary protocol. A job's payload is the number of an invoice."""
import logging
import socket
import struct
import threading
import time

CAN_DO, PRE_SLEEP, JOB_CREATED, GRAB_JOB, JOB_ASSIGN, WORK_COMPLETE, WORK_FAIL, SUBMIT_JOB_BG = 1, 4, 8, 9, 11, 13, 14, 18
HEADER = struct.Struct("!4sII")
THREADS = 3


def connect():
    connection = socket.create_connection(("jobs.corp.test", 4730), timeout=3)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return connection


def send(connection, kind, *arguments):
    body = b"\0".join(arguments)
    connection.sendall(HEADER.pack(b"\0REQ", kind, len(body)) + body)


def read(connection, size):
    data = b""
    while len(data) < size:
        part = connection.recv(size - len(data))
        if not part:
            raise ConnectionError("the job server closed the connection")
        data += part
    return data


def receive(connection):
    _, kind, size = HEADER.unpack(read(connection, HEADER.size))
    return kind, read(connection, size).split(b"\0")


def submit(function, number):
    with connect() as connection:
        send(connection, SUBMIT_JOB_BG, function.encode(), b"", b"%d" % number)
        kind, arguments = receive(connection)
        if kind != JOB_CREATED:
            raise ConnectionError(f"the job server refused a job: {arguments}")


def run_next(connection, handler):
    send(connection, GRAB_JOB)
    kind, arguments = receive(connection)
    if kind != JOB_ASSIGN:
        send(connection, PRE_SLEEP)
        receive(connection)
        return
    handle, number = arguments[0], int(arguments[2])
    try:
        handler(number)
    except Exception as error:
        logging.error("Failed to %s invoice %d, will retry: %s: %s", handler.__name__, number, type(error).__name__, error)
        time.sleep(1)
        submit(handler.__name__, number)
        send(connection, WORK_FAIL, handle)
    else:
        send(connection, WORK_COMPLETE, handle, b"")


def run_all(handler):
    while True:
        try:
            with connect() as connection:
                connection.settimeout(None)
                send(connection, CAN_DO, handler.__name__.encode())
                logging.info("Waiting for jobs")
                while True:
                    run_next(connection, handler)
        except OSError as error:
            logging.error("No connection to the job server: %s", error)
            time.sleep(2)


def work(handler):
    """Runs the jobs that have the handler's name. A failed job goes to the end of the queue."""
    for _ in range(THREADS):
        threading.Thread(target=run_all, args=[handler]).start()
