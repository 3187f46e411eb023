"""The four machines of the network, and what their operators can do with them."""
import os
import pathlib
import shutil
import signal
from typing import Any

from harness import FOLDER, Node, cache_passphrase_keys, clock_ahead, wait_for, wait_until_idle
from jotchain import Client
from wallets import Key

from .queries import Queries

YEAR_SECONDS = 365 * 86_400
MEMBERS = 4
READERS = 2
# The organisations of a closed network have two nodes and two writers each.
WRITERS = {"alice": "alpha", "bob": "alpha", "carol": "beta", "dave": "beta"}


class Member:
    """A miner and witness.  Other threads may only call `connect` and `find_queries`."""

    def __init__(self, number: int, is_closed: bool) -> None:
        self.node = Node(f"node{number}")
        self.name: str = self.node.name
        self.home: pathlib.Path = self.node.home
        self.is_reader = is_closed or number > MEMBERS - READERS
        self.organisation = ("alpha" if number <= MEMBERS // 2 else "beta") if is_closed else None
        self.peers: list[Member] = []
        self.backup, self.snapshot = FOLDER / f"{self.name}.backup", FOLDER / f"{self.name}.snapshot"
        self._url: str | None = None
        self._queries: Queries | None = None
        self._lost_disks = 0
        self._clock = FOLDER / f"{self.name}.clock"
        self._clock.touch()
        self.set_clock(0)
        self._environment = clock_ahead(-YEAR_SECONDS) | {"SKIPPED_SECONDS": str(self._clock)}

    def serves(self, writer: str) -> bool:
        return self.organisation in (None, WRITERS[writer])

    def may_read(self, key: str) -> bool:
        """The key of a record begins with the name of its writer."""
        return self.is_reader and self.serves(key.partition("-")[0])

    def start(self, link: str | None = None) -> None:
        peers = [f"--peer=127.0.0.1:{peer.node.port}" for peer in self.peers if peer.node.port]
        self.node.start("--api-rate=0", *peers, link=link, port=self.node.port or -1, environment=self._environment)
        self._url = self.node.api
        self._queries = Queries(self.node, next(filter(self.serves, WRITERS)), self.is_reader, self._lost_disks)

    def start_unless_too_early(self) -> bool:
        """A node of an open network refuses to start if its clock shows a time before the first blocks."""
        try:
            self.start()
        except AssertionError as error:
            if self.node.is_closed() or "newer than the time of this computer's clock" not in str(error):
                raise
            return False
        return True

    def kill(self) -> None:
        self._url = self._queries = None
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
        self._lost_disks += 1

    def find_queries(self) -> Queries | None:
        """Returns None while the node is down."""
        return self._queries

    def connect(self) -> Any:
        """Returns a client that gives up quickly, or None while the node is down."""
        url = self._url
        return url and Client(url, network=self.node.network, timeout_seconds=10, retry_seconds=0)


def request_post(node: Node, organisation: str, post: str, token: pathlib.Path) -> None:
    options = "--organisation", organisation, "--as", post, "--network", node.network
    token.write_text(node.cli("wallet", "token", *options))


def create_organisation(name: str, members: list[Member]) -> None:
    """Its first node is the manager.  The founder of the network is the only admin."""
    admin = members[0].node
    manager, second = (member.node for member in members if member.organisation == name)
    token = FOLDER / "staff.token"
    request_post(manager, name, "first_manager", token)
    admin.cli("organisation", "create", name, "--name", name, "--role", "writer", token)
    wait_until_idle([member.node for member in members])
    manager.cli("roles", manager.name, "--give", "reads_notes")
    request_post(second, name, "staff", token)
    manager.cli("admit", token, "--role", "reads_notes")
    for writer in (Key(writer) for writer, organisation in WRITERS.items() if organisation == name):
        token.write_text(writer.registration_request(writer.name, admin.network, organisation=name, post="staff"))
        manager.cli("admit", token, "--role", "writer,reads_notes")


def start_network(protocol_version: int, is_closed: bool) -> list[Member]:
    cache_passphrase_keys()
    founder, *others = members = [Member(number + 1, is_closed) for number in range(MEMBERS)]
    for member in members:
        member.peers = [peer for peer in members if peer is not member]
    founder.node.new_wallet("")
    wallets = [word for member in others for word in member.node.new_wallet(
        "miner,witness" + (",reads_notes" if member.is_reader and not is_closed else ""))]
    options = (["--private-keep-seconds=0"] if is_closed
               else ["--open", *(word for name in WRITERS for word in Key(name).registration("writer"))])
    founder.node.cli("network", "create", "--name", "bad-days", "--single-admin", "--interval", 1, "--difficulty", 256,
                     "--template", "none", "--earlier", "--protocol-version", protocol_version, *wallets, *options)
    founder.start()
    for member in others:
        member.start(founder.node.magnet)
    wait_for("all nodes to be connected",
             lambda: all(member.node.status()["ready_peers"] == len(others) for member in members))
    contract = "owned_writes.jot" if is_closed else "writes.jot"
    founder.node.cli("contract", "register", pathlib.Path(__file__).with_name(contract))
    for name in ("alpha", "beta") if is_closed else ():
        create_organisation(name, members)
    wait_until_idle([member.node for member in members])
    return members
