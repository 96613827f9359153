import time
from paho.mqtt import client as mqtt
from tally import *


def connect(address, version, password=SECRET):
    client = mqtt.Client(protocol=version)
    client.username_pw_set("app", password)
    client.on_message = lambda *_: saw(address, "DELIVER", "out")
    client.on_subscribe = lambda *_: saw(address, "SUBSCRIBE")
    client.on_connect = lambda _client, _data, _flags, code, *_: code != 0 and saw(address, f"REJECTED {getattr(code, 'value', code)}")
    client.connect(address)
    return client


def run(seconds, *clients):
    end = time.time() + seconds
    while time.time() < end:
        for client in clients:
            client.loop(0.002)


for version in [mqtt.MQTTv311, mqtt.MQTTv5]:
    consumer, producer = connect(PACED, version), connect(PACED, version)
    consumer.subscribe(SECRET, qos=1)
    run(0.1, consumer, producer)
    for qos, size in [(0, 1), (1, 1), (2, 1), (1, 50_000), (0, 200), (1, 1)]:
        sent = producer.publish(SECRET, SECRET * size, qos)
        run(0.15, producer, consumer)
        saw(PACED, "in", *["PUBLISH"] if qos else [], times=int(sent.is_published()))
    if version == mqtt.MQTTv5:
        # This client does not pass on the reason of an acknowledgement, but the message does not arrive.
        producer.publish("forbidden/" + SECRET, SECRET, 1)
        run(0.1, producer, consumer)
        saw(PACED, "REJECTED 135")
    consumer.disconnect()
    producer.disconnect()
    run(0.1, connect(PACED, version, "wrong-" + SECRET))

consumer, producer = connect(BURST, mqtt.MQTTv311), connect(BURST, mqtt.MQTTv311)
consumer.subscribe(SECRET)
run(0.1, consumer, producer)
for _ in range(900):
    producer.publish(SECRET, SECRET * 20)
    saw(BURST, "in")
run(0.2, producer)
run(1.5, consumer)

consumer = connect(IDLE, mqtt.MQTTv311)
consumer.subscribe(SECRET)
run(2, consumer)
