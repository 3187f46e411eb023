"""Runs a command of jotchain, and measures it."""
import ctypes
import pathlib
import re
import resource
import subprocess
import tempfile
import time
from typing import NamedTuple

import harness


class CommandCost(NamedTuple):
    seconds: float
    cpu_seconds: float
    peak_bytes: int
    output: str


def read_memory(pid: int, name: str) -> int:
    """Returns a figure of /proc/PID/status in bytes, or 0 for a process that has just ended."""
    found = re.search(rf"{name}:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())
    return 1024 * int(found[1]) if found else 0


def read_cpu_seconds(pid: int) -> float:
    clock = ctypes.c_int()  # /proc counts in steps of 10 ms, which is too coarse for one request
    assert ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) == 0
    return time.clock_gettime(clock.value)


def measure_command(*arguments: object) -> CommandCost:
    def read_child_seconds() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    begin, cpu_before, peak = time.monotonic(), read_child_seconds(), 0
    with tempfile.TemporaryFile("w+") as output:
        process = subprocess.Popen([harness.JOTCHAIN, *map(str, arguments)], env=harness.ENV, stdout=output,
                                   stderr=output)
        while process.poll() is None:  # the figure of wait4 would include the memory of this script
            peak = read_memory(process.pid, "VmHWM") or peak
            time.sleep(0.01)
        output.seek(0)
        cost = CommandCost(time.monotonic() - begin, read_child_seconds() - cpu_before, peak, output.read())
    assert process.returncode == 0, cost.output
    return cost
