"""What a client has seen of its own calls, by the address at which it has reached the server."""
import atexit
import collections

# One call at a time, many at once, and a consumer that gets no work.
PACED, BURST, IDLE = "127.0.1.1", "127.0.1.2", "127.0.1.3"
SECRET = "s3cret"

seen = collections.Counter()


def saw(address, *things, times=1):
    for thing in things:
        seen[address, thing] += times


atexit.register(lambda: [print("saw", address, count, thing) for (address, thing), count in seen.items()])
