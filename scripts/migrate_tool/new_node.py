# SPDX-License-Identifier: Apache-2.0
"""The program jotchain, and a node that no other machine can reach."""
import contextlib
import dataclasses
import json
import os
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from . import MigrationError, library

PENDING_MAX = 100  # a node takes 256 pending transactions of a wallet
POLL_SECONDS = 0.2


@dataclasses.dataclass
class Program:
    path: str
    passphrase: str

    @property
    def environment(self) -> dict[str, str]:
        """The operator's settings are for the real node."""
        kept = {name: value for name, value in os.environ.items() if not name.startswith("JOTCHAIN_")}
        return kept | {"JOTCHAIN_PASSPHRASE": self.passphrase}

    def run(self, *arguments: object, text: str = "") -> str:
        """Returns the output of a command.  `text` is its input."""
        result = subprocess.run([self.path, *map(str, arguments)], input=text, env=self.environment,
                                capture_output=True, encoding="utf-8", check=False)
        if result.returncode:
            reason = result.stderr.removeprefix("error: ").strip()
            raise MigrationError(f"`jotchain {arguments[0]}` has failed. {reason}")
        return result.stdout


class Node:
    def __init__(self, process: subprocess.Popen[bytes], log: Path, wallet: Any) -> None:
        self._process, self._log, self._wallet = process, log, wallet
        self._pending: list[str] = []
        self.client = library.Client(f"http://127.0.0.1:{self.wait_for(self._find_port)}")
        self.client.sign_in(wallet)

    def _find_port(self) -> int | None:
        events = [json.loads(line) for line in self._log.read_bytes().split(b"\n")[:-1] if line.startswith(b"{")]
        return next((event["api"] for event in events if event["event"] == "ready"), None)

    def wait_for(self, condition: Callable[[], Any]) -> Any:
        """Returns the first true result of `condition`."""
        while not (result := condition()):
            if self._process.poll() is not None:
                raise MigrationError(f"The new node has ended. Its log ends with:\n{self._log.read_text()[-2000:]}")
            time.sleep(POLL_SECONDS)
        return result

    def submit(self, action: dict[str, Any]) -> None:
        if len(self._pending) == PENDING_MAX:
            self.confirm()
        self._pending.append(self.client.submit(action)["id"])

    def register_function(self, payload: dict[str, Any]) -> None:
        token = self._wallet.sign_token("function+jwt", payload | {"iat": int(time.time())})
        self.submit({"action": "register_function", "token": token})

    def confirm(self) -> None:
        """Waits until all submitted transactions are in blocks."""
        def is_in_block() -> bool:
            transaction = self.client.request(f"/v1/transactions/{self._pending[0]}")
            if transaction["status"] == "lost" or "failure" in transaction:
                raise MigrationError(f"A transaction has failed: {transaction.get('failure') or transaction['reason']}")
            return bool(transaction["status"] == "in_block")
        while self._pending:
            self.wait_for(is_in_block)
            self._pending.pop(0)

    def wait_until_final(self) -> None:
        """Waits until all submitted transactions are final, and lists show their records.  Requires: one has
        been submitted since the last `confirm`."""
        last = self._pending[-1]
        self.confirm()
        height = self.client.request("/v1/status")["height"]
        self.wait_for(lambda: self.client.request("/v1/status").get("read_model", {}).get("height", 0) >= height)
        self.wait_for(lambda: self.client.request(f"/v1/transactions/{last}")["final"])


@contextlib.contextmanager
def run_node(program: Program, home: Path, log: Path, wallet: Any) -> Iterator[Node]:
    config = log.with_suffix(".toml")  # an empty file hides those of the machine
    config.touch()
    with open(log, "wb") as output:
        process = subprocess.Popen(
            [program.path, "node", "--home", home, "--config", config, "--mine", "--alone", "--json", "--port", "-1",
             "--api-rate", "0"], env=program.environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    try:
        yield Node(process, log, wallet)
    finally:
        process.terminate()
        process.wait()
