"""Wallets with the keys of tests/keys.  They sign in Python, which is much faster than a command."""
import json
import time

from harness import FOLDER, TESTS, fetch, wait_for
from compose import Signer
from disclosures import join_sd_jwt, seal


class Wallet:
    def __init__(self, name):
        self.name, self.file = name, TESTS / f"keys/{name}.pem"
        self.signer = Signer.read(self.file)

    def registration(self, roles):
        """Returns the options with which `network create` registers the wallet."""
        now = int(time.time())
        token = FOLDER / f"{self.name}.token"
        token.write_text(self.signer.sign(
            "wallet+jwt", {"name": self.name, "jwk": self.signer.jwk, "iat": now - 600, "exp": now + 86_400}))
        return "--wallet", f"{token}={roles}"

    def sign(self, node, *actions):
        """Seals the private values of contract calls.  Returns the transaction and the disclosures."""
        schemas = {name: node.get(f"/v1/functions/{name}")["params"] for name in {one["action"] for one in actions}}
        disclosures, now = [], int(time.time())
        return self.signer.sign("transaction+jwt", {
            "aud": node.network, "seq": node.get(f"/v1/wallets/{self.signer.kid}")["next_seq"], "iat": now - 60,
            "exp": now + 3600, "actions": [seal(schemas[one["action"]], one, disclosures) for one in actions],
        }), disclosures

    def submit(self, node, *actions):
        """Waits for the block, and returns the first answer of the node."""
        answer = post(node, *self.sign(node, *actions))
        assert answer["status"] == "pending", answer
        wait_for("the block", lambda: node.get(f"/v1/transactions/{answer['id']}")["status"] == "in_block")
        return answer


def post(node, token, disclosures=()):
    body = join_sd_jwt(token, disclosures).encode()
    return json.loads(fetch(node.api + "/v1/tokens", body, {"Content-Type": "application/sd-jwt"})[1])
