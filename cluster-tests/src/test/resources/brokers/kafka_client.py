import time
from confluent_kafka import Consumer, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from tally import *

admin = AdminClient({"bootstrap.servers": "127.0.0.1:9091"})
topics = [NewTopic(SECRET, 3, 1), NewTopic("burst", 3, 1), NewTopic("small", 1, 1, config={"max.message.bytes": "100"})]
for created in admin.create_topics(topics).values():
    created.result()
time.sleep(1)


def consume(address, port, messages, seconds):
    consumer = Consumer({"bootstrap.servers": f"{address}:{port}", "group.id": SECRET, "auto.offset.reset": "earliest", "enable.auto.commit": False})
    consumer.subscribe([SECRET])
    received = consumer.consume(messages, seconds)
    saw(address, "out", times=len(received))
    if received:
        consumer.commit(asynchronous=False)
        saw(address, "OFFSET_COMMIT")
    consumer.close()


producer = Producer({"bootstrap.servers": PACED + ":9092", "linger.ms": 50})
for topic, partition, records, size in [(SECRET, 0, 1, 1), (SECRET, 1, 40, 1), (SECRET, 2, 2, 20_000), (SECRET, 0, 3, 1), ("small", 0, 1, 50)]:
    results = []
    for _ in range(records):
        producer.produce(topic, SECRET * size, SECRET, partition, lambda error, _: results.append(error))
    time.sleep(0.1)
    producer.flush()
    saw(PACED, "in", times=sum(error is None for error in results))
    saw(PACED, f"REJECTED {results[0].code()}" if results[0] else "PRODUCE")
consume(PACED, 9092, 46, 6)
consume(IDLE, 9094, 1, 3)
