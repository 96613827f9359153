import asyncio
import nats
from tally import *


async def connect(address, token=SECRET):
    async def ignore(_):
        pass

    return await nats.connect(address, token=token, allow_reconnect=False, error_cb=ignore)


async def subscribe(address, subject):
    async def receive(message):
        saw(address, "DELIVER", "out")
        if message.reply:
            await message.respond(SECRET.encode())

    client = await connect(address)
    await client.subscribe(subject, cb=receive)
    await client.flush()
    return client


async def main():
    consumer, client = await subscribe(PACED, SECRET), await connect(PACED)
    for size, headers in [(1, None), (50_000, None), (1, {SECRET: SECRET})]:
        await client.publish(SECRET, SECRET.encode() * size, headers=headers)
        saw(PACED, "in")
        await asyncio.sleep(0.05)
        await client.request(SECRET, SECRET.encode())
        saw(PACED, "REQUEST", "in")
    try:
        await client.request("nobody." + SECRET)
    except nats.errors.NoRespondersError:
        saw(PACED, "ERROR 503")

    stream = client.jetstream()
    await stream.add_stream(name=SECRET, subjects=["jobs"], max_msgs=2, discard="new")
    saw(PACED, "API")
    for _ in range(3):
        try:
            await stream.publish("jobs", SECRET.encode())
            saw(PACED, "REQUEST", "in")
        except nats.js.errors.APIError as error:
            saw(PACED, f"ERROR {error.err_code}")
    try:
        await stream.stream_info("no" + SECRET)
    except nats.js.errors.APIError as error:
        saw(PACED, f"REJECTED {error.err_code}")
    await stream.add_consumer(SECRET, durable_name="worker", ack_policy="explicit")
    saw(PACED, "API")
    pull = await stream.pull_subscribe_bind("worker", SECRET)
    for _ in range(2):
        await (await pull.fetch())[0].ack()
        saw(PACED, "DELIVER", "out")
        await asyncio.sleep(0.05)
    await client.close()
    await consumer.close()
    try:
        await connect(PACED, "wrong-" + SECRET)
    except nats.errors.Error:
        saw(PACED, "REJECTED ERR")

    consumer, client = await subscribe(BURST, SECRET), await connect(BURST)
    for _ in range(2000):
        await client.publish(SECRET, SECRET.encode() * 20)
        saw(BURST, "in")
    await asyncio.sleep(1)

    pull = await (await connect(IDLE)).jetstream().pull_subscribe_bind("worker", SECRET)
    try:
        await pull.fetch(timeout=2)
    except nats.errors.TimeoutError:
        saw(IDLE, "out", times=0)


asyncio.run(main())
