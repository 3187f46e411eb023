"""The HSM of a node fails in several ways.  The node serves reads, says what is wrong, and recovers.

`p11-kit server` makes SoftHSM2 a remote HSM, and OpenSC's pkcs11-spy records the calls of the node."""
# Threat: hsm-failure, pin-lockout
import atexit
import os
import signal
import subprocess

from harness import ENV, FOLDER, Node, student, wait_for, wait_for_same_head
from keyfiles import write_line
from softhsm import MODULE, PIN, find_module, insert_token, remove_token, uri

SOCKET, CALLS = FOLDER / "hsm", FOLDER / "calls"
ENV |= {"P11_KIT_SERVER_ADDRESS": f"unix:path={SOCKET}", "PKCS11SPY": str(find_module("p11-kit-client")),
        "PKCS11SPY_OUTPUT": str(CALLS)}


class Server:
    def start(self):
        SOCKET.unlink(missing_ok=True)
        self.process = subprocess.Popen(["p11-kit", "server", "-f", "-n", SOCKET, "--provider", MODULE, "pkcs11:"],
                                        env=ENV, stdout=subprocess.PIPE, start_new_session=True)
        self.process.stdout.readline()  # it prints its address when it listens

    def send(self, number):
        os.killpg(self.process.pid, number)

    def kill(self):
        self.send(signal.SIGKILL)
        self.process.wait()


def count_calls(name):
    return CALLS.read_bytes().count(f": {name}\n".encode())


def is_reported():
    return any("its HSM fails" in text for text in node.status()["advice"])


def expect_failure(reason):
    wait_for(reason, lambda: any(e["event"] == "hsm_failed" and reason in e["text"] for e in node.events()))
    wait_for("the status to show the failure", is_reported)
    assert "its HSM fails" in node.cli("status", code=1)
    assert node.get("/v1/state/students/S001")


def submit(number):
    """The clerk has a wallet file, and can sign while the HSM fails."""
    node.cli("submit", "--wallet", "clerk", "--no-wait", student(number))


def expect_block_with(number):
    wait_for("the node to mine", lambda: f"S{number:03}" in node.records("students"))
    wait_for("the status to show no failure", lambda: not is_reported())


server = Server()
server.start()
atexit.register(server.kill)
node, clerk = Node("office"), Node("clerk")
node.cli("wallet", "new", "--name", "Office", "--hsm", uri("wallet", find_module("pkcs11-spy")))
clerk.cli("wallet", "new", "--name", "Clerk", "--token", FOLDER / "clerk.token")
(node.home / "clerk.jwe").symlink_to(clerk.home / "wallet.jwe")
node.create_network("hsm", "--interval", 1, "--wallet", f"{FOLDER}/clerk.token=registrar,miner").start("--alone")
submit(1)
expect_block_with(1)

# The HSM restarts, so the session is lost.
server.kill()
server.start()
submit(2)
expect_block_with(2)

# The HSM does not answer.
server.send(signal.SIGSTOP)
submit(3)
expect_failure("has not answered")
server.send(signal.SIGCONT)
expect_block_with(3)

# The token is removed.
remove_token()
submit(4)
expect_failure('The token "office" is not present')
insert_token()
expect_block_with(4)

# A wrong PIN is tried only once, although the node connects again and again, and is restarted.
node.kill()
write_line("pin", "wrong")
logins = count_calls("C_Login")
node.start("--alone")
expect_failure('The PIN for the token "office" is wrong')
node.kill()
sessions = count_calls("C_CloseSession")
node.start("--alone")
wait_for("two more sessions", lambda: count_calls("C_CloseSession") >= sessions + 2)
assert count_calls("C_Login") == logins + 1

# Meanwhile it follows another miner.  Afterwards it sends the vote and the link token that it could not sign.
clerk.start(link=node.magnet)
votes = (node.home / "votes.json").read_text()
submit(5)
wait_for("a vote to be due", lambda: (node.home / "votes.json").read_text() != votes, 60)
height = wait_for_same_head([node, clerk])["height"]
write_line("pin", PIN)
(node.home / "pin_refused").unlink()
wait_for("the node to prove its wallet", lambda: any(peer.get("name") for peer in clerk.status()["peers"]))
submit(6)
wait_for("the blocks to become final", lambda: clerk.status()["finality"]["final"]["height"] >= height, 60)
assert node.event("hsm_recovered") and PIN not in str(node.events())
