import pika
from tally import *


def connect(address, password="guest"):
    return pika.BlockingConnection(pika.ConnectionParameters(address, credentials=pika.PlainCredentials("guest", password)))


def consume(connection, address, queue, messages):
    channel = connection.channel()
    for number, (method, _, _) in enumerate(channel.consume(queue, inactivity_timeout=2), 1):
        if method is None:
            break
        channel.basic_ack(method.delivery_tag)
        saw(address, "DELIVER", "out")
        if number == messages:
            break
    saw(address, "CONSUME")
    connection.close()


connection = connect(PACED)
channel = connection.channel()
channel.queue_declare(SECRET)
channel.queue_declare(SECRET + "-full", arguments={"x-max-length": 1, "x-overflow": "reject-publish"})
saw(PACED, "DECLARE", times=2)
channel.confirm_delivery()
large_headers = pika.BasicProperties(headers={SECRET: SECRET * 150})
for queue, size, properties in [("", 1, None)] * 3 + [("", 50_000, None), ("", 1, large_headers)] + [("-full", 1, None)] * 3 + [("-none", 1, None)]:
    try:
        channel.basic_publish("", SECRET + queue, SECRET * size, properties, mandatory=True)
        saw(PACED, "PUBLISH", "in")
    except pika.exceptions.NackError:
        saw(PACED, "ERROR basic.nack")
    except pika.exceptions.UnroutableError as error:
        saw(PACED, f"REJECTED {error.messages[0].method.reply_code}")
for _ in range(2):
    saw(PACED, "GET", *["out"] if channel.basic_get(SECRET + "-full", auto_ack=True)[0] else [])
for mistake in [lambda: channel.basic_publish(SECRET, SECRET, SECRET), lambda: connection.channel().queue_declare(SECRET, durable=True)]:
    try:
        mistake()
    except pika.exceptions.ChannelClosedByBroker as error:
        saw(PACED, f"REJECTED {error.reply_code}")
connection.close()
consume(connect(PACED), PACED, SECRET, 5)
try:
    connect(PACED, SECRET)
except pika.exceptions.ProbableAuthenticationError:
    saw(PACED, "REJECTED 403")

connection = connect(BURST)
channel = connection.channel()
channel.queue_declare("burst")
for _ in range(2000):
    channel.basic_publish("", "burst", SECRET * 20)
    saw(BURST, "in")
consume(connection, BURST, "burst", 2000)

consume(connect(IDLE), IDLE, "burst", 1)
