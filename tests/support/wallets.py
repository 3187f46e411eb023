"""Wallets with the keys of tests/keys.  They sign with clients/python, which is much faster than a command."""
import contextlib
import io
import json

from harness import FOLDER, TESTS, Node, check_answer, fetch, wait_for
import jotchain
from compose import Signer
from jotchain.disclosures import join_sd_jwt
from jotchain.transport import Transport


class CheckedTransport(Transport):
    """Compares the successful answers with the OpenAPI document."""

    @contextlib.contextmanager
    def open(self, path, query=None, body=None, token=None, timeout_seconds=None, **options):
        with super().open(path, query, body, token, timeout_seconds, **options) as response:
            if response.headers["Content-Type"] == "application/json":
                answer = response.read()
                check_answer("GET" if body is None else "POST", path, response, answer)
                response.read = io.BytesIO(answer).read
            yield response


def client_of(node, retry_seconds=300):
    """Returns a client that also waits for a node on a busy machine."""
    client = jotchain.Client(node.api)
    client.transport = CheckedTransport(node.api, timeout_seconds=300, retry_seconds=retry_seconds)
    return client


class Key(jotchain.Wallet):
    """A key of tests/keys.  `signer` can also sign tokens that are not valid."""

    def __init__(self, name):
        self.name, self.file = name, TESTS / f"keys/{name}.pem"
        self.signer = Signer.read(self.file)
        super().__init__(self.signer.private)
        self.id = self.key_id

    def registration(self, roles):
        """Returns the options with which `network create` registers the wallet."""
        token = FOLDER / f"{self.name}.token"
        token.write_text(self.registration_request(self.name))
        return "--wallet", f"{token}={roles}"


class Wallet(Key):
    def sign(self, node, *actions):
        """Returns the transaction and the disclosures."""
        client = client_of(node)
        if is_closed(node):
            client.sign_in(self)
        return client.sign_transaction(self, *actions)

    def submit(self, node, *actions):
        """Waits for the block, and returns the first answer of the node."""
        answer = post(node, *self.sign(node, *actions))
        assert answer["status"] == "pending", answer
        wait_for("the block", lambda: node.get(f"/v1/transactions/{answer['id']}")["status"] == "in_block")
        return answer


def is_closed(node):
    return isinstance(node, Node) and node.is_closed()


def post(node, token, disclosures=()):
    body = join_sd_jwt(token, disclosures).encode()
    login = {"Authorization": f"Bearer {node.api_key()}"} if is_closed(node) else {}
    return json.loads(fetch(node.api + "/v1/tokens", body, {"Content-Type": "application/sd-jwt", **login})[1])
