import socket
import struct
import pylibmc
from pymemcache import Client, MemcacheClientError, MemcacheServerError
from tally import *

text, binary = Client((PACED, 11211), default_noreply=False), pylibmc.Client([PACED], binary=True)
for client in [text, binary]:
    for size in [1, 50_000]:
        client.set(SECRET, SECRET * size)
        saw(PACED, "SET")
        saw(PACED, "GET", times=int(len(client.get(SECRET)) == len(SECRET) * size))
    client.get("no" + SECRET)
    client.add(SECRET, SECRET)
    client.get_multi([SECRET] + [f"{SECRET}{number}" for number in range(5)])
    client.set("number", 1)
    client.incr("number", 1)
    client.delete("number")
    saw(PACED, "GET", "ADD", "GET", "SET", "INCR", "DELETE")
    # A client may connect anew after each.
    for mistake in [lambda: client.incr(SECRET, 1), lambda: client.set("large", SECRET * 200_000)] * 4:
        try:
            mistake()
        except MemcacheClientError:
            saw(PACED, "REJECTED CLIENT_ERROR")
        except MemcacheServerError:
            saw(PACED, "REJECTED SERVER_ERROR")
        except pylibmc.TooBig:
            saw(PACED, "REJECTED 3")
        except pylibmc.Error:
            saw(PACED, "REJECTED 6")
text.get_multi([f"{SECRET}{number}" for number in range(200)])
text.set(SECRET, SECRET, noreply=True)
saw(PACED, "GET", "unknown")

with socket.create_connection((PACED, 11211)) as meta:
    for command in [f"ms meta 6\r\n{SECRET}", "mg meta v", "mg none v", "md meta"]:
        meta.sendall(command.encode() + b"\r\n")
        saw(PACED, command[:2].upper(), times=int(meta.recv(100)[:2] in [b"HD", b"VA", b"EN"]))

for opcode, key in [(0x55, b""), (0, b"k" * 300)]:
    with socket.create_connection((PACED, 11211)) as raw:
        raw.sendall(struct.pack("!BBH4xI12x", 0x80, opcode, len(key), len(key)) + key)
        saw(PACED, f"REJECTED {raw.recv(100)[7]}")

failed = Client((BURST, 11211), default_noreply=False).set_many({f"{SECRET}{number}": SECRET for number in range(1000)})
saw(BURST, "calls", times=1000 - len(failed))
