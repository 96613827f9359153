"""Consumes a queue for ever. A message that fails is dropped, and nothing is logged."""
import time
from typing import Callable

import pika


def consume(queue: str, handle: Callable[[int], None], errors: tuple) -> None:
    while True:
        try:
            login = pika.PlainCredentials("app", "app")
            channel = pika.BlockingConnection(pika.ConnectionParameters("rabbitmq", credentials=login)).channel()
            channel.queue_declare(queue, arguments={"x-max-length": 20})
            channel.basic_qos(prefetch_count=1)
            for delivery, _, body in channel.consume(queue):
                try:
                    handle(int(body))
                except errors:
                    pass
                channel.basic_ack(delivery.delivery_tag)
        except pika.exceptions.AMQPError:
            time.sleep(1)
