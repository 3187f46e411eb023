"""relay.py FD FD DELAY LOSS: copies frames between two tap devices, delays each by DELAY seconds, and loses the
share LOSS of them.  It replaces netem, which not every kernel has."""
import collections
import contextlib
import os
import random
import select
import sys
import time


def relay(one, other, delay, loss):
    waiting = collections.deque()  # (time to send, device, frame)
    while True:
        timeout = max(0, waiting[0][0] - time.monotonic()) if waiting else None
        for source in select.select([one, other], [], [], timeout)[0]:
            frame = os.read(source, 2048)
            if random.random() >= loss:
                waiting.append((time.monotonic() + delay, other if source == one else one, frame))
        while waiting and waiting[0][0] <= time.monotonic():
            _, device, frame = waiting.popleft()
            with contextlib.suppress(OSError):  # the device is not up yet
                os.write(device, frame)


if __name__ == "__main__":
    relay(*map(int, sys.argv[1:3]), *map(float, sys.argv[3:5]))
