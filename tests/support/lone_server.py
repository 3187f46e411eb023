"""The only node of an organisation in a closed network, with a place for its backups on another file system."""
import atexit
import contextlib
import pathlib
import shutil
import tempfile
from typing import Any

from harness import FOLDER, Node, wait_for
from jotchain import Client
from keyfiles import find_recovery_code, write_line
from restic_keys import make_key_cheap, read_password
from wallets import Key


class LoneServer:
    def __init__(self, name: str, contract: pathlib.Path, roles: str) -> None:
        """The node and its user Alice get the roles.  No backup is made yet."""
        self.place = pathlib.Path(tempfile.mkdtemp(prefix="jotchain_test_", dir="/dev/shm"))
        atexit.register(shutil.rmtree, self.place, ignore_errors=True)
        self.node, sheet, token = Node(name), FOLDER / f"{name}.sheet", FOLDER / f"{name}.token"
        self.node.cli("wallet", "new", "--name", name, "--recovery-sheet", sheet)
        self.code = write_line(f"{name}.code", find_recovery_code(sheet.read_text()))
        self.node.create_network(name, "--interval=1", "--private-keep-seconds=0", closed=True,
                                 organisation="office=Office", founder=name)
        self.start()
        self.node.cli("contract", "register", contract)
        self.node.cli("organisation", "grant", "office", "--give", roles)
        self.node.cli("roles", name, "--give", roles)
        token.write_text(Key("alice").registration_request("alice", self.node.network, organisation="office",
                                                           post="staff"))
        self.node.cli("admit", token, "--role", roles)
        self.node.cli("backups", "set", self.place, "--code-file", self.code)

    def speed_up_restic(self) -> None:
        make_key_cheap(self.place, read_password(self.node))

    def start(self, *options: str) -> None:
        self.node.start("--alone", "--api-rate=0", *options)
        wait_for("the private values", lambda: self.node.status().get("private", {}).get("is_current"))

    def sign_in(self) -> Any:
        client = Client(self.node.api, network=self.node.network, retry_seconds=0)
        client.sign_in(Key("alice"))
        return client

    def read_sent_height(self) -> int:
        """Returns the last block that the node reports as backed up."""
        return int(self.node.status()["backups"].get("sent", {}).get("height", 0))

    def is_sending(self) -> bool:
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # a thread has ended
            lists = pathlib.Path(f"/proc/{self.node.process.pid}").glob("task/*/children")
            return any(file.read_text() for file in lists)
        return False

    def restore(self) -> None:
        """Replaces the disk of the stopped node by an empty one, and starts the node from its backups."""
        shutil.rmtree(self.node.home)
        self.node.cli("restore", self.place, "--old-node-is-gone", "--code-file", self.code)
        self.start("--only-member")
