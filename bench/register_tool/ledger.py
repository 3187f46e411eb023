"""The register on the only node of a closed network, with the default settings and the proposed contract."""
import contextlib
import pathlib
import signal
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Sequence
from typing import Any

import harness
from jotchain import Client
from service_accounts import add_account
from wallets import Key

from .command_cost import measure_command, read_cpu_seconds, read_memory
from .workload import PAGE_ROWS, TARIFFS, Cost

KEY_BY_BITS = {2048: "founder", 3072: "heidi"}  # in tests/keys
ROLES = "clerk,reads_members"
IDLE_LOAD_MAX = 0.1  # of a core
IDLE_SECONDS = 10
SWEPT_PER_SECOND = 2_000


def request_page(client: Any, town: str) -> bool:
    """Returns whether the page is full."""
    page = client.list("members", private=True, where={"town": town}, sort="name", limit=PAGE_ROWS)
    return len(page["records"]) == PAGE_ROWS


class Ledger:
    def __init__(self, program: str, folder: pathlib.Path, file: pathlib.Path, key_bits: int = 2048,
                 difficulty: int | None = None) -> None:
        self.key = KEY_BY_BITS[key_bits]
        harness.JOTCHAIN = program
        self.node = node = harness.Node(str(folder / "node"))
        node.create_network("Club", key=self.key, founder="Anna", template="none", closed=True,
                            organisation="club=Club", difficulty=difficulty, key_bits=key_bits).start("--alone")
        with contextlib.chdir(folder):
            harness.jotchain("contract", "new", "--from", file, "--key", "id", "--history", "--yes")
            node.cli("contract", "register", "members.jot")
        node.cli("organisation", "grant", "club", "--give", ROLES)
        node.cli("roles", "Anna", "--give", ROLES)
        self.wait_until_idle()

    def wait_until_idle(self) -> None:
        """The services of a node follow its chain, and must not work during the next step."""
        def is_idle() -> bool:
            before = self.read_cpu_seconds()
            time.sleep(1)
            return self.read_cpu_seconds() - before < IDLE_LOAD_MAX

        harness.wait_until_idle([self.node])
        harness.wait_for("the node to be idle", is_idle)

    def read_cpu_seconds(self) -> float:
        return read_cpu_seconds(self.node.process.pid)

    def time_command(self, *arguments: object) -> Cost:
        before = self.read_cpu_seconds()
        cost = measure_command(*arguments, "--home", self.node.home)
        self.wait_until_idle()
        node = self.read_cpu_seconds() - before
        return Cost(cost.seconds, node + cost.cpu_seconds, f"CPU: node {node:.2f} s, command {cost.cpu_seconds:.2f} s; "
                                                           f"the command needs {cost.peak_bytes / 2**20:.0f} MiB")

    def time_request(self, send: Callable[[Any], bool]) -> Cost:
        """`send` gets a client that is signed in, and returns whether the answer is right."""
        client = Client(self.node.api, network=self.node.network)
        client.sign_in(Key(self.key))
        client.functions()
        time.sleep(1)  # a clerk's pace, which stays within the default rates
        return self.time_call(lambda: send(client))

    def time_call(self, call: Callable[[], object]) -> Cost:
        begin, before = time.monotonic(), self.read_cpu_seconds()
        assert call()
        return Cost(time.monotonic() - begin, self.read_cpu_seconds() - before)

    def import_rows(self, file: pathlib.Path) -> Cost:
        return self.time_command("import", file, "--action", "members", "--yes")

    correct_rows = import_rows

    def edit_cell(self, key: str) -> Cost:
        revision = self.node.get(f"/v1/state/members/{key}")["revision"]
        action = {"action": "update_member", "record": {"id": key, "remarks": "Has left"}, "revision": revision}
        return self.time_request(lambda client: "height" in client.submit_and_follow(action))

    def list_page(self, town: str) -> Cost:
        return self.time_request(lambda client: request_page(client, town))

    def list_after_start(self, town: str) -> Cost:
        self.stop()
        self.node.start("--alone")
        client = Client(self.node.api, network=self.node.network)
        client.sign_in(Key(self.key))
        return self.time_call(lambda: request_page(client, town))

    def add_up(self, town: str) -> Cost:
        return self.time_request(lambda client: len(TARIFFS) == len(
            client.totals("members", private=True, group="tariff", of=["fee"], **{"ne.town": town})["groups"]))

    def export_rows(self, file: pathlib.Path) -> Cost:
        return self.time_command("export", "members", "--out", file)

    def extend_register(self) -> None:
        """Adds the derived column `twice`, and lets a coach read two columns of the members in Kiel."""
        source = self.node.home.parent / "members.jot"
        if "twice" in (text := source.read_text()):
            return
        additions = 'derived twice = fee * 2; read name, phone by coach if town == "Kiel"; create,'
        source.write_text(text.replace("version 1", "version 2").replace("    create,", additions))
        self.node.cli("contract", "register", source)
        self.node.cli("organisation", "grant", "club", "--give", "coach")

    def download_rows(self, file: pathlib.Path, query: str = "", roles: Sequence[str] = ()) -> Cost | None:
        """Returns None if the file takes longer than a request of the plain API may."""
        if query or roles:
            self.extend_register()
        account = add_account(self.node, file.stem, roles)
        request = urllib.request.Request(f"{self.node.api}/v1/tables/members?format=csv{query}",
                                         headers={"Authorization": f"Bearer {account.key}"})
        self.wait_until_idle()
        try:
            return self.time_call(lambda: file.write_bytes(urllib.request.urlopen(request).read()))
        except urllib.error.HTTPError as error:
            if b"has not ended within" not in error.read():
                raise
            print(f"  {file.stem}: over the time limit of a request")
            return None

    def export_changes(self, file: pathlib.Path) -> Cost:
        return self.time_command("change-log", "members", "--out", file)

    def make_statement(self, file: pathlib.Path) -> Cost:
        return self.time_command("statement", "members", "--disclose-all", "--out", file)

    def measure_disk(self) -> dict[str, int]:
        return {part.name: sum(file.stat().st_size for file in (part, *part.rglob("*")) if file.is_file())
                for part in self.node.home.iterdir()}

    def measure_idle_load(self) -> float:
        """After a change, a node first makes up to two fast sweeps over its private values."""
        time.sleep(2 * self.node.get("/v1/status")["private"]["values"] / SWEPT_PER_SECOND)
        before = self.read_cpu_seconds()
        time.sleep(IDLE_SECONDS)
        return (self.read_cpu_seconds() - before) / IDLE_SECONDS

    def measure_heap(self) -> int:
        return read_memory(self.node.process.pid, "RssAnon")

    def stop(self) -> None:
        self.node.kill(signal.SIGTERM)
