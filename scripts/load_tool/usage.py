"""Reads from /proc what a node uses."""
import collections
import contextlib
import os
import pathlib
import re


def read_cpu(folder):
    """Returns the name of a process or thread, and its seconds in user mode and in the kernel."""
    name, _, rest = (folder / "stat").read_text().partition("(")[2].rpartition(")")
    return name, *(int(ticks) / os.sysconf("SC_CLK_TCK") for ticks in rest.split()[11:13])


def read_number(path, name):
    """Returns None if the kernel does not tell it.  Only root can read `io` of a process that holds a key."""
    with contextlib.suppress(OSError):
        if match := re.search(rf"^{name}:\s*(\d+)", path.read_text(), re.M):
            return int(match[1])
    return None


def read_heap_kib(node):
    return read_number(pathlib.Path(f"/proc/{node.pid}/status"), "RssAnon") or 0


def read_threads(process):
    """Returns the seconds by name.  Leaves out the threads that have only inherited the name of the program."""
    seconds, program = collections.Counter(), read_cpu(process)[0]
    for thread in (process / "task").iterdir():
        with contextlib.suppress(OSError):  # the thread may have ended
            name, user, kernel = read_cpu(thread)
            if thread.name == process.name or name != program:
                seconds["loop" if name == program else name] += user + kernel
    return seconds


def count_stored_bytes(home):
    total = 0
    for folder, _, names in os.walk(home):
        for name in names:
            with contextlib.suppress(FileNotFoundError):
                total += os.stat(os.path.join(folder, name)).st_blocks * 512
    return total


class Usage:
    """Holds what a node has used from its start until now."""

    def __init__(self, node):
        process = pathlib.Path(f"/proc/{node.pid}")
        self._name = node.name
        self._threads = read_threads(process)
        _, user, self._kernel = read_cpu(process)
        self._cpu = user + self._kernel
        self._peak_kib, self._heap_kib = read_number(process / "status", "VmHWM") or 0, read_heap_kib(node)
        self._written = read_number(process / "io", "write_bytes")
        self._stored = count_stored_bytes(node.home)

    def describe_since(self, before, transactions):
        """All values except those of the memory are for one transaction."""
        def microseconds(seconds):
            return round(1e6 * seconds / transactions)

        cpu, threads = self._cpu - before._cpu, self._threads - before._threads
        threads["other"] = max(0, cpu - threads.total())
        return {"name": self._name, "cpu_us": microseconds(cpu), "kernel_us": microseconds(self._kernel - before._kernel),
                "threads_us": {name: microseconds(seconds) for name, seconds in threads.most_common()},
                "peak_memory_mib": self._peak_kib // 1_024, "heap_mib": self._heap_kib // 1_024,
                "stored_bytes": (self._stored - before._stored) // transactions,
                "written_bytes": None if self._written is None else (self._written - before._written) // transactions}
