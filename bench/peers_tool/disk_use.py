"""Measures by how much the disk of a node grows with each transaction, at a steady rate.

It compares two moments during the load.  The first is late enough that the leader has used up its burst of blocks.
Only `segments/` and `state/` count: `blocks.log` and `pending.txt` hold second copies, which the node drops later."""
import argparse
import base64
import pathlib
import time
from typing import Any, NamedTuple

from load_tool import LoadError
from load_tool.sender import Sender

WARM_UP_SECONDS = 8
SAMPLE_SECONDS = 2
SETTLE_SECONDS = 0.1
LAG_SECONDS_MAX = 90  # for saving a transaction, and for the next sample


class Sample(NamedTuple):
    transactions: int
    stored_bytes: int
    log_bytes: int


class DiskUse(NamedTuple):
    """Both are bytes for one transaction."""
    total: float
    state_log: float  # the part of `total` that a later base file replaces


def read_sizes(home: pathlib.Path) -> dict[pathlib.Path, int]:
    return {path: path.stat().st_size for folder in ("segments", "state") for path in (home / folder).glob("*")}


def count_transactions(segment: bytes) -> int:
    headers = (line.partition(b".")[0] for line in segment.splitlines())
    return sum(b'"transaction+jwt"' in base64.urlsafe_b64decode(header + b"==") for header in headers)


def take_sample(home: pathlib.Path) -> Sample | None:
    """Returns None if the node is saving."""
    try:
        sizes = read_sizes(home)
        segments = [path.read_bytes()[:sizes[path]] for path in sizes if path.match("blocks-*.txt")]
        time.sleep(SETTLE_SECONDS)
        if sizes != read_sizes(home):
            return None
    except FileNotFoundError:
        return None
    return Sample(sum(map(count_transactions, segments)), sum(sizes.values()),
                  sum(size for path, size in sizes.items() if path.match("log-*")))


def measure_disk(nodes: list[Any], tokens: Any, options: argparse.Namespace, seconds: int) -> DiskUse:
    """Stops the load when the transactions of `seconds` are counted."""
    samples: list[Sample] = []
    sample_at = time.monotonic() + WARM_UP_SECONDS
    sender = Sender(nodes, tokens, options)

    def on_tick(now: float) -> None:
        nonlocal sample_at
        if len(samples) == 2 or now < sample_at or not (sample := take_sample(nodes[-1].home)):
            return
        sample_at = now + SAMPLE_SECONDS
        needed = samples[0].transactions + seconds * options.rate if samples else WARM_UP_SECONDS * options.rate
        if sample.transactions >= needed:
            samples.append(sample)
        if len(samples) == 2:
            sender.stop()

    sender.run(on_tick)
    if len(samples) < 2:
        raise LoadError(f"The nodes did not keep up with {options.rate:,} transactions per second.")
    first, last = samples
    count = last.transactions - first.transactions
    return DiskUse((last.stored_bytes - first.stored_bytes) / count, (last.log_bytes - first.log_bytes) / count)
