"""The measurements that are the same for etcd and jotchain."""
import pathlib
import random
import statistics
import time
from collections.abc import Callable
from typing import NamedTuple

from load_tool.usage import read_cpu

NODES = 4
VALUE_BYTES = 1_024
OPEN_REQUESTS = 400  # at the highest rate
PAUSE_SECONDS = 1.0, 1.5  # varies, so that the writes do not keep step with a timer of the servers


class LoneWrites(NamedTuple):
    seconds: float  # the median
    cpu_seconds: float  # of all servers, for one write and the pause after it


class Throughput(NamedTuple):
    per_second: float
    server_us: float  # CPU of all servers for one write
    generator_us: float
    loop_us: tuple[float, ...] = ()  # for one write on each node of jotchain; the first one leads


def read_cpu_seconds(pids: list[int]) -> float:
    return float(sum(sum(read_cpu(pathlib.Path(f"/proc/{pid}"))[1:]) for pid in pids))


def measure_lone_writes(time_write: Callable[[int], float], pids: list[int], count: int) -> LoneWrites:
    """`time_write` makes the write with this number, and returns the seconds until all servers have it."""
    time.sleep(PAUSE_SECONDS[1])
    cpu_before = read_cpu_seconds(pids)
    times = []
    for number in range(count):
        times.append(time_write(number))
        time.sleep(random.uniform(*PAUSE_SECONDS))
    return LoneWrites(statistics.median(times), (read_cpu_seconds(pids) - cpu_before) / count)
