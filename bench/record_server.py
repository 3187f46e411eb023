"""A node that benchmarks fill with many students or courses.  The path must contain tests/support."""
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import shutil
import time

import harness
from disclosures import join_sd_jwt, seal_value
from wallets import Wallet

ACTIONS = 64
SYLLABLES = "ma ri an zo el ka li no ber ta mi ro sa ün de vi lo chen ha ko".split()
WORDS = ["".join(parts).title() for parts in itertools.product(SYLLABLES, repeat=3)]
CLERK = Wallet("alice")


class Server:
    """A running node on a copy of a data directory."""

    def __init__(self, name, source, *arguments, program=harness.JOTCHAIN):
        self.node = harness.Node(name)
        shutil.copytree(source.home, self.node.home, ignore=shutil.ignore_patterns("read_model.db*"))
        harness.JOTCHAIN = program
        self.node.start("--alone", "--api-rate", 0, *arguments)
        self.key = self.node.api_key()

    def close(self):
        self.node.kill()
        shutil.rmtree(self.node.home)

    def request(self, path, body=None):
        """Returns the status and the body.  Each request has a new connection."""
        headers = {"Content-Type": "application/sd-jwt"} if body else {}
        if path.startswith("/v1/private/"):
            headers["Authorization"] = f"Bearer {self.key}"
        with contextlib.closing(http.client.HTTPConnection(self.node.api.removeprefix("http://"), timeout=60)) as link:
            link.request("POST" if body else "GET", path, body, headers)
            response = link.getresponse()
            return response.status, response.read()

    def get(self, path):
        """Returns the body.  Repeats the request while the node is busy, so the measured times include that."""
        def answered():
            status, body = self.request(path)
            assert status in (200, 503), (path, body)
            return status == 200 and body
        return harness.wait_for(path, answered)

    def submit_all(self, action, batches):
        """Submits a transaction for each list of record numbers."""
        first = json.loads(self.get(f"/v1/wallets/{CLERK.signer.kid}"))["next_seq"]
        for seq, numbers in enumerate(batches, first):
            disclosures, now = [], int(time.time())
            token = CLERK.signer.sign("transaction+jwt", {
                "aud": self.node.network, "seq": seq, "iat": now - 60, "exp": now + 3_600,
                "actions": [make_action(action, number, disclosures) for number in numbers]})
            while (answer := self.request("/v1/tokens", join_sd_jwt(token, disclosures)))[0] == 503:
                time.sleep(0.05)  # too many transactions are pending
            assert answer[0] == 202, answer

    def add_records(self, action, numbers, per_transaction=ACTIONS):
        self.submit_all(action, (numbers[i:i + per_transaction] for i in range(0, len(numbers), per_transaction)))
        self.wait_until_stored()

    def wait_until_stored(self):
        harness.wait_for("all blocks", lambda: json.loads(self.get("/v1/status"))["pending"] == 0)
        harness.wait_for("the read model", lambda: self.request("/v1/collections")[0] != 503)

    def processor_seconds(self):
        fields = pathlib.Path(f"/proc/{self.node.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def make_action(action, number, disclosures):
    kind = action.partition("_")[2]
    name = " ".join(random.choices(WORDS, k=2))
    return {"action": action, kind: {"id": f"K{number:07}", "department": f"D{number % 20}",
                                     "name": seal_value(name, disclosures) if kind == "student" else name}}
