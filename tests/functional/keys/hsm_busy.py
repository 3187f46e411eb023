"""A busy HSM does not count as a refused PIN, and a wrong PIN is still tried only once.  See busy_hsm.c."""
import json
import os

from harness import ENV, FOLDER, Node, build_library, course, wait_for
from keyfiles import write_line
from softhsm import MODULE, pkcs11_tool, uri
from wallets import Wallet, post

is_busy, logins = FOLDER / "is_busy", FOLDER / "logins"
ENV |= {"HSM_MODULE": MODULE, "HSM_IS_BUSY": str(is_busy), "HSM_LOGINS": str(logins)}
module = build_library("busy_hsm")
os.chmod(module, 0o755)
node, clerk = Node("office"), Wallet("alice")
marker = node.home / "pin_refused"

pkcs11_tool("--keypairgen", "--key-type", "rsa:2048", "--label", "attended", "--always-auth")
assert "needs the PIN for each signature" in node.cli("wallet", "import", uri("attended"), code=3)

node.cli("wallet", "new", "--name", "Office", "--hsm", uri("wallet", module))
node.create_network("hsm", "--interval", 1, *clerk.registration("registrar"))


def fails_and_recovers(number):
    offset = os.path.getsize(node.log.name)
    post(node, *clerk.sign(node, json.loads(course(number))))
    wait_for("the failure", lambda: "its HSM fails" in str(node.status()["advice"]))
    assert "is busy" in node.cli("wallet", "token", code=3)
    assert not marker.exists()
    is_busy.unlink()
    wait_for("the node to mine", lambda: f"C{number:03}" in node.records("courses"))
    assert node.event("hsm_recovered", offset)


# The HSM is busy when the node starts, and again while it runs.
is_busy.touch()
node.start("--alone")
fails_and_recovers(1)
is_busy.touch()
fails_and_recovers(2)
assert {"is busy" in event["text"] for event in node.events() if event["event"] == "hsm_failed"} == {True}
node.kill()

write_line("pin", "wrong")
logins.unlink()
assert "has counted a wrong PIN" in node.cli("wallet", "token", code=1)
assert "has refused the PIN before" in node.cli("wallet", "token", code=1)
assert logins.read_text() == "."
