"""A node that private_records.py fills with students, each of whom has a private name."""
import contextlib
import http.client
import itertools
import random
import shutil
import time
from collections.abc import Iterable

import harness
from disclosures import join_sd_jwt, seal_value
from wallets import Wallet

SYLLABLES = "ma ri an zo el ka li no ber ta mi ro sa ün de vi lo chen ha ko".split()
WORDS = ["".join(parts).title() for parts in itertools.product(SYLLABLES, repeat=3)]
CLERK = Wallet("alice")


class Server:
    """A running node on a copy of a data directory."""

    def __init__(self, name: str, source: harness.Node) -> None:
        self.node = harness.Node(name)
        shutil.copytree(source.home, self.node.home, ignore=shutil.ignore_patterns("read_model.db*"))
        self.node.start("--alone", "--api-rate", 0)
        self.key = self.node.api_key()

    def close(self) -> None:
        self.node.kill()
        shutil.rmtree(self.node.home)

    def request(self, path: str, body: str | None = None) -> tuple[int, bytes]:
        """Returns the status and the body.  Each request has a new connection."""
        headers = {"Content-Type": "application/sd-jwt"} if body else {}
        if path.startswith("/v1/private/"):
            headers["Authorization"] = f"Bearer {self.key}"
        with contextlib.closing(http.client.HTTPConnection(self.node.api.removeprefix("http://"), timeout=60)) as link:
            link.request("POST" if body else "GET", path, body, headers)
            response = link.getresponse()
            return response.status, response.read()

    def submit_all(self, action: str, batches: Iterable[range]) -> None:
        """Submits a transaction for each list of record numbers."""
        first = self.node.get(f"/v1/wallets/{CLERK.signer.kid}")["next_seq"]
        for seq, numbers in enumerate(batches, first):
            disclosures: list[str] = []
            now = int(time.time())
            token = CLERK.signer.sign("transaction+jwt", {
                "aud": self.node.network, "seq": seq, "iat": now - 60, "exp": now + 3_600,
                "actions": [make_action(action, number, disclosures) for number in numbers]})
            while (answer := self.request("/v1/tokens", join_sd_jwt(token, disclosures)))[0] == 503:
                time.sleep(0.05)  # too many transactions are pending
            assert answer[0] == 202, answer


def make_action(action: str, number: int, disclosures: list[str]) -> dict[str, object]:
    name = seal_value(" ".join(random.choices(WORDS, k=2)), disclosures)
    return {"action": action, "student": {"id": f"K{number:07}", "department": f"D{number % 20}", "name": name}}
