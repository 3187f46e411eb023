"""The register after many single edits, and the tasks of its operator."""
import pathlib
import shutil
import signal
import time
from collections.abc import Callable
from typing import Any

import harness
from jotchain import Client
from jotchain.disclosures import join_sd_jwt
from jotchain.submission import sign_unique
from jotchain.transactions import cache_functions, seal_actions
from wallets import Key

from .command_cost import measure_command, read_cpu_seconds
from .ledger import Ledger, request_page
from .passing_time import PassingTime
from .workload import TOWNS, Cost, make_key, write_rows

NEWCOMER = Key("bob")
PATIENCE_SECONDS = 3_600
PAUSE_SECONDS = 2  # between two edits, so that the leader may add their blocks at once
DIFFICULTY = 256  # with the default, every 1,024th block would take seconds


def wait_patiently(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not condition():
        assert time.monotonic() < deadline, f"waited {PATIENCE_SECONDS} s without success for {what}"
        time.sleep(0.2)  # each request costs the node some of the time that is measured


class AgedLedger(Ledger):
    def __init__(self, program: str, folder: pathlib.Path, rows: int, edits: int) -> None:
        """The clocks begin so early that they are right after that many edits."""
        self.clocks = PassingTime(edits * PAUSE_SECONDS)
        file = write_rows(folder / "members.csv", rows, "Quay")
        super().__init__(program, folder, file, difficulty=DIFFICULTY)
        self.folder, self.rows, self.edits = folder, rows, 0
        token = folder / "newcomer.token"
        token.write_text(NEWCOMER.registration_request("Second node", self.node.network, organisation="club",
                                                       post="staff"))
        self.node.cli("admit", token, "--role", "reads_members")
        self.import_rows(file)
        self.first_revision = self.node.get(f"/v1/state/members/{make_key(0)}")["revision"]

    def sign_in(self, node: harness.Node) -> Any:
        client = Client(node.api, network=node.network, retry_seconds=PATIENCE_SECONDS)
        client.sign_in(Key(self.key))
        return client

    def edit_cells(self, count: int) -> Cost:
        """Changes one cell of each row in turn.  Each edit is one request, which ends when the edit is final."""
        client, wallet, api_key = self.sign_in(self.node), Key(self.key), self.node.api_key()
        function_of = cache_functions(client)
        first_seq = self.node.get(f"/v1/wallets/{wallet.id}")["next_seq"]
        begin, before = time.monotonic(), self.read_cpu_seconds()
        for seq in range(first_seq, first_seq + count):
            turn, row = divmod(self.edits, self.rows)
            action = {"action": "update_member", "record": {"id": make_key(row), "remarks": f"Note {self.edits:06}"},
                      "revision": self.first_revision + turn}
            sealed, disclosures = seal_actions(client, [action], function_of)
            token = sign_unique(wallet, self.node.network, seq, sealed)
            answer = client.transport.request("/v1/tokens", {"wait": "final"}, join_sd_jwt(token, disclosures), api_key)
            while not answer.get("final"):
                answer = self.node.get(f"/v1/transactions/{answer['id']}?wait=final")
            self.edits += 1
            self.clocks.advance(PAUSE_SECONDS)
        cost = Cost(time.monotonic() - begin, self.read_cpu_seconds() - before)
        self.wait_until_idle()
        assert self.node.get(f"/v1/state/members/{make_key(row)}")["revision"] == self.first_revision + turn + 1
        return cost

    def start_until_list(self, node: harness.Node, *options: str) -> Cost:
        begin = time.monotonic()
        node.launch("--alone", *options)
        wait_patiently("the start", lambda: node.event("ready", node.launch_offset))
        assert request_page(self.sign_in(node.wait_until_ready()), TOWNS[0])
        return Cost(time.monotonic() - begin, read_cpu_seconds(node.process.pid))

    def restart(self) -> Cost:
        self.stop()
        return self.start_until_list(self.node)

    def back_up(self, backup: pathlib.Path) -> Cost:
        return self.time_command("backup", backup)

    def restore(self, backup: pathlib.Path) -> Cost:
        """Stops the node meanwhile, because the restored one has the same wallet."""
        self.stop()
        restored = harness.Node(str(self.folder / "restored"))
        command = measure_command("restore", backup, "--old-node-is-gone", "--home", restored.home)
        start = self.start_until_list(restored, "--only-member")
        restored.kill()
        shutil.rmtree(restored.home)
        self.start_until_list(self.node)
        return Cost(command.seconds + start.seconds, command.cpu_seconds + (start.cpu_seconds or 0),
                    f"the command took {command.seconds:.1f} s")

    def add_node(self) -> Cost:
        """Waits until a new node has validated all blocks, and has all values.  Both nodes count for the processor."""
        def has_everything() -> bool:
            status = newcomer.status()
            return bool("history" not in status and status.get("read_model", {}).get("height", -1) >= wanted["height"]
                        and status.get("private", {}).get("values") == wanted["private"]["values"])

        def answers_and_has_everything() -> bool:
            try:
                return has_everything()
            except OSError:  # it reopens its files after it has validated the history
                return False

        newcomer, wanted = harness.Node(str(self.folder / "newcomer")), self.node.status()
        newcomer.cli("wallet", "import", NEWCOMER.file)
        begin, before = time.monotonic(), self.read_cpu_seconds()
        newcomer.launch(link=self.node.magnet, mine=False)
        wait_patiently("the new node", lambda: newcomer.event("ready", newcomer.launch_offset))
        newcomer.wait_until_ready()
        wait_patiently("all blocks and values", answers_and_has_everything)
        seconds, old = time.monotonic() - begin, self.read_cpu_seconds() - before
        new = read_cpu_seconds(newcomer.process.pid)
        newcomer.kill(signal.SIGTERM)
        shutil.rmtree(newcomer.home)
        return Cost(seconds, new + old, f"CPU: new node {new:.2f} s, old node {old:.2f} s")
