"""The four machines of the network, and what their operators can do with them."""
import os
import pathlib
import shutil
import signal
from collections.abc import Sequence
from typing import Any

from harness import FOLDER, Node, cache_passphrase_keys, clock_ahead, wait_for, wait_until_idle
from jotchain import Client

YEAR_SECONDS = 365 * 86_400
MEMBERS = 4
READERS = 2


class Member:
    """A miner and witness.  Other threads may only call `connect`."""

    def __init__(self, number: int) -> None:
        self.node = Node(f"node{number}")
        self.name: str = self.node.name
        self.home: pathlib.Path = self.node.home
        self.is_reader = number > MEMBERS - READERS
        self.peers: list[Member] = []
        self.backup, self.snapshot = FOLDER / f"{self.name}.backup", FOLDER / f"{self.name}.snapshot"
        self._url: str | None = None
        self._clock = FOLDER / f"{self.name}.clock"
        self._clock.touch()
        self.set_clock(0)
        self._environment = clock_ahead(-YEAR_SECONDS) | {"SKIPPED_SECONDS": str(self._clock)}

    def start(self, link: str | None = None) -> None:
        peers = [f"--peer=127.0.0.1:{peer.node.port}" for peer in self.peers if peer.node.port]
        self.node.start("--api-rate=0", *peers, link=link, port=self.node.port or -1, environment=self._environment)
        self._url = self.node.api

    def kill(self) -> None:
        self._url = None
        self.node.kill()

    def pause(self) -> None:
        self.node.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.node.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def resume(self) -> None:
        self.node.process.send_signal(signal.SIGCONT)

    def set_clock(self, seconds_ahead: int) -> None:
        """The clock can be wrong by at most a year."""
        os.truncate(self._clock, YEAR_SECONDS + seconds_ahead)

    def save_copies(self) -> None:
        """Replaces the backup, and the snapshot of the machine's disk."""
        for folder in self.backup, self.snapshot:
            shutil.rmtree(folder, ignore_errors=True)
        self.node.cli("backup", self.backup)
        self.pause()
        shutil.copytree(self.home, self.snapshot)
        self.resume()

    def lose_disk(self) -> None:
        self.kill()
        shutil.rmtree(self.home)

    def connect(self) -> Any:
        """Returns a client that gives up quickly, or None while the node is down."""
        url = self._url
        return url and Client(url, network=self.node.network, timeout_seconds=10, retry_seconds=0)


def start_network(protocol_version: int, writer_options: Sequence[str]) -> list[Member]:
    """The options register the wallets of the writers."""
    cache_passphrase_keys()
    founder, *others = members = [Member(number + 1) for number in range(MEMBERS)]
    for member in members:
        member.peers = [peer for peer in members if peer is not member]
    founder.node.new_wallet("")
    wallets = [word for member in others
               for word in member.node.new_wallet("miner,witness" + (",reads_notes" if member.is_reader else ""))]
    founder.node.cli("network", "create", "--name", "bad-days", "--single-admin", "--interval", 1, "--difficulty", 256,
                     "--protocol-version", protocol_version, *wallets, *writer_options)
    founder.start()
    for member in others:
        member.start(founder.node.magnet)
    wait_for("all nodes to be connected",
             lambda: all(member.node.status()["ready_peers"] == len(others) for member in members))
    founder.node.cli("contract", "register", pathlib.Path(__file__).with_name("writes.jot"))
    wait_until_idle([member.node for member in members])
    return members
