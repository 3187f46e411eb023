"""Records when blocks arrive and become final, and finds the transactions in them after the run."""
import collections
import math
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from . import show_progress
from .nodes import are_idle
from .tokens import number_of
from .usage import read_heap_kib

POLL_SECONDS = 0.1
PROGRESS_SECONDS = 5
Block = collections.namedtuple("Block", "id numbers")  # the numbers of the transactions that have succeeded


class Monitor:
    """Inside a `with` statement, it asks the nodes for their status on its own thread."""

    def __init__(self, nodes):
        self._nodes = nodes
        self._first_seen = {stage: [{} for _ in nodes] for stage in ("head", "final")}  # for each node, times by id
        self._stopping = threading.Event()
        self._polling = None
        self._progress_at = time.monotonic() + PROGRESS_SECONDS
        self.statuses = []
        self.peak_heap_kib = [0] * len(nodes)
        self._poll()
        self.first_height = self.statuses[0]["height"] + 1

    def __enter__(self):
        executor = ThreadPoolExecutor(1)
        self._polling = executor.submit(self._poll_until_stopped)
        executor.shutdown(wait=False)
        return self

    def __exit__(self, error_type, *_):
        self._stopping.set()
        if error_type is None:
            self._polling.result()

    def report_progress(self, sender, now):
        """Prints a line from time to time.  Raises LoadError if a node has failed."""
        if now < self._progress_at:
            return
        self._progress_at = now + PROGRESS_SECONDS
        if self._polling.done():
            self._polling.result()
        show_progress(f"{now - sender.start:4.0f} s: {len(sender.accepted_at):,} accepted, {sender.refusals.total():,} "
                      f"refusals, {self.most_pending():,} pending, block "
                      f"{max(status['height'] for status in self.statuses)}, final {self.final_height()}")

    def wait_until_idle(self, sender, seconds):
        """Returns after this time at the latest.  Requires that the `with` statement has ended."""
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)
            self._poll()
            self.report_progress(sender, time.monotonic())
            if are_idle(self.statuses):
                return

    def most_pending(self):
        return max(status["pending"] for status in self.statuses)

    def final_height(self):
        return min(status["finality"]["final"]["height"] for status in self.statuses)

    def times_on_all_nodes(self, stage, blocks):
        """Returns for each block when the last node had it, or a descendant, as its "head" or as "final".

        `blocks` must reach up to the head.  The time is infinite if that has not happened."""
        times, earliest = [], [math.inf] * len(self._nodes)
        for block in reversed(blocks):
            earliest = [min(later, seen.get(block.id, math.inf)) for later, seen in zip(earliest, self._first_seen[stage])]
            times.append(max(earliest))
        return times[::-1]

    def _poll_until_stopped(self):
        while not self._stopping.wait(POLL_SECONDS):
            self._poll()

    def _poll(self):
        statuses = []
        for node, heads, finals in zip(self._nodes, self._first_seen["head"], self._first_seen["final"]):
            statuses.append(node.status())
            heads.setdefault(statuses[-1]["head"], time.monotonic())
            finals.setdefault(statuses[-1]["finality"]["final"]["id"], time.monotonic())
        self.statuses = statuses
        self.peak_heap_kib = [max(peak, read_heap_kib(node)) for peak, node in zip(self.peak_heap_kib, self._nodes)]


def read_blocks(node, first_height):
    blocks = []
    last_height = node.status()["height"]
    for height in range(first_height, last_height + 1):
        if len(blocks) % 100 == 0:
            show_progress(f"Checking block {height} of {last_height}.")
        block = node.get(f"/v1/blocks/{height}")
        numbers = (number_of(entry["payload"]) for entry in block["entries"] if entry["receipt"]["status"] == 0)
        blocks.append(Block(block["id"], [number for number in numbers if number is not None]))
    return blocks


def have_same_block(nodes, height):
    """The id of a block also covers all earlier blocks and the state."""
    return len({node.get(f"/v1/blocks/{height}")["id"] for node in nodes}) == 1
