"""Programs that write through any node, and repeat a write until a node has accepted it."""
import contextlib
import itertools
import random
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from jotchain import JotchainError
from wallets import Key

from .members import Member

NAMES = "alice", "bob", "carol", "dave"
PAUSE_SECONDS = 0.3
REPEATED_SHARE = 0.2  # of the accepted writes, as if the program had crashed before it noted the answer
PATIENCE_SECONDS = 120  # for the previous write, which may be lost


def private_text(key: str) -> str:
    return f"the secret of {key}"


def register_writers() -> list[str]:
    """Returns options for `network create`."""
    return [word for name in NAMES for word in Key(name).registration("writer")]


class Writers:
    """A write is acknowledged when a node has accepted it and has called its private value saved."""

    def __init__(self, members: list[Member], seed: int) -> None:
        self._members, self._seed = members, seed
        self._stop, self._has_new = threading.Event(), threading.Event()
        self.acknowledged: list[str] = []  # the keys of the records

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        with ThreadPoolExecutor(len(NAMES)) as threads:
            results = threads.map(self._write_steadily, NAMES)
            try:
                yield
            finally:
                self._stop.set()
                list(results)  # raises the exception that has ended a thread

    def wait_for_next(self) -> None:
        """Returns in the moment in which a write is acknowledged."""
        self._has_new.clear()
        self._has_new.wait(PATIENCE_SECONDS)

    def _write_steadily(self, name: str) -> None:
        wallet, chance, previous = Key(name), random.Random(f"{self._seed} {name}"), None
        for number in itertools.count(1):
            key = f"{name}-{number}"
            if self._submit(wallet, key, previous, chance):
                self.acknowledged.append(key)
                self._has_new.set()
            if chance.random() < REPEATED_SHARE:
                self._submit(wallet, key, previous, chance)
            if self._stop.is_set():
                return
            previous = key

    def _submit(self, wallet: Key, key: str, previous: str | None, chance: random.Random) -> bool:
        """Returns True if the write is acknowledged.  A node that lacks the previous write of the wallet would give its
        sequence number to this one, so it is not used."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while not self._stop.wait(PAUSE_SECONDS):
            client = chance.choice(self._members).connect()
            with contextlib.suppress(JotchainError):
                if client and (not previous or client.record("notes", previous) or time.monotonic() > deadline):
                    answer = client.submit({"action": "write_note", "id": key, "text": private_text(key)},
                                           wallet=wallet, idempotency_key=key)
                    return bool(answer.get("private") == "saved")
        return False
