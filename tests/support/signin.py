"""Logs in to nodes with PyJWT, and forwards requests as a proxy or a malicious node does."""
import json
import time

import jwt

from harness import Node, fetch, wait_for
from servers import QuietHandler, serve
from wallets import Key


def call(node, path, bearer=None, body=None):
    """Returns the status and the document.  A `body` that is a string is a token."""
    is_token = isinstance(body, str)
    headers = {"Content-Type": "application/jwt" if is_token else "application/json"}
    if bearer:
        headers["Authorization"] = f"Bearer {bearer}"
    data = None if body is None else (body if is_token else json.dumps(body)).encode()
    status, text = fetch(node.api + path, data, headers)
    return status, json.loads(text)


def request(node, path, bearer, body=None):
    """Returns the document of a request that must succeed."""
    status, answer = call(node, path, bearer, body)
    assert status in (200, 202), answer
    return answer


class Wallet(Key):
    def sign(self, typ, claims, kid=None):
        now = int(time.time())
        return jwt.encode({"iat": now, "exp": now + 600, **claims}, self.signer.private, "RS256",
                          {"kid": kid or self.id, "typ": typ})

    def wallet_token(self, **claims):
        return self.sign("wallet+jwt", {"name": self.name, "jwk": self.jwk, **claims})

    def login_token(self, node, origin=None, scope="private", kid=None):
        nonce = call(node, "/v1/login/challenge")[1]["nonce"]
        return self.sign("login+jwt", {"aud": origin or node.api, "nonce": nonce, "scope": scope}, kid)

    def log_in(self, node, origin=None, scope="private"):
        def try_login():  # A test that polls can exceed the rate of logins.
            reply = call(node, "/v1/login", body=self.login_token(node, origin, scope))
            return reply[0] != 429 and reply

        status, answer = wait_for("a login", try_login)
        assert status == 200, answer
        return answer["access_token"]


def create_network_with(*wallets):
    """Returns the founder's node, which is not started yet."""
    return Node("founder").create_network("test", *(word for one in wallets for word in one.registration("registrar")))


class Relay:
    """Forwards requests to a node, and records them.  `host` replaces the header `Host`.
    `intercept(path, body, forward)` returns status and body, or None to close the connection."""

    def __init__(self, node):
        self.requests, self.host, self.answers = [], None, {}
        self.intercept = lambda path, body, forward: forward()
        relay = self

        class Handler(QuietHandler):
            def do_GET(self):
                body = self.read_body()
                relay.requests.append((self.path, str(self.headers), body.decode()))
                headers = {**self.headers, "Host": relay.host or self.headers["Host"]}
                answer = relay.answers.get(self.path) or relay.intercept(
                    self.path, body, lambda: fetch(node.api + self.path, body or None, headers))
                if not answer:
                    return
                status, text = answer
                self.reply_with_length(status, "application/json" if status < 400 else "application/problem+json", text)

            do_POST = do_GET

        self.api = serve(Handler)
