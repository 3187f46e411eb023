"""The OpenID provider and the mail server of the recorded register."""
import pathlib

from harness import ENV
from mail_server import HOST, MailServer
from oidc_provider import OidcProvider
from releases.register import BY_SIGN_ON, READS
from sign_on import Office

API_PORT = 18056  # a session belongs to its origin; no other test uses the port


def assign_locker(person, locker):
    """Changes a member with the key that the node holds for this person."""
    stored = person.node.get(f"/v1/state/members/{BY_SIGN_ON}")
    record = {name: stored[name] for name in ("id", "section", "joined")} | {"locker": locker}
    person.submit({"action": "update_member", "record": record, "revision": stored["revision"], "reason": "A wish"})


class Services(Office):
    """`options` connect a node to both.  The provider gives no refresh tokens, so a session outlives it."""

    def __init__(self, node):
        ENV["NODE_OPTIONS"] = f'--require "{pathlib.Path(__file__).resolve().with_name("provider.cjs")}"'
        self.provider = OidcProvider(refresh="none")
        del ENV["NODE_OPTIONS"]
        self.node, self.mail = node, MailServer(tls=None)
        self.options = ["--alone", "--api-port", API_PORT, *self.provider.options(f"clerks=clerk,{READS}"),
                        *self.mail.options(url=self.mail.url.replace(HOST, "127.0.0.1"))]

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.node.kill()
        self.provider.process.kill()
        self.provider.process.wait()
