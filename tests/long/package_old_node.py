"""A node of release 0.2.0 cannot follow protocol version 2.  It says so, damages nothing, and continues after its
upgrade.  The old program still verifies proofs that span the switch."""
import signal

from harness import (FOLDER, Node, course, jotchain, wait_for, wait_for_peers,
                     wait_for_same_head, wait_until_idle)
from homes import hash_home
from releases.programs import NEW, unpack_program, using

OLD = unpack_program("eab3a6f")


def create(name, *options):
    node = using(NEW, Node(name))
    node.cli("wallet", "new")
    node.cli("network", "create", "--name", name, "--single-admin", "--difficulty", 256, "--interval", 1, *options)
    return node.start("--alone")


def check_stopped(node):
    why = f"has stopped at block {last}: the network uses protocol version 2"
    wait_for(f"{node.name} to log why it has stopped", lambda: why in str(node.events()))
    assert why in " ".join(using(OLD, node).cli("status", code=1).split())
    assert node.status()["head"] == founder.get(f"/v1/blocks/{last}")["id"]
    assert set(node.records("courses")) == {"C001"}



# The old program does not join a network that has begun with version 2.
modern, refused = create("modern"), Node("refused")
assert "only supports protocol version 1" in using(OLD, refused).cli("join", modern.magnet, "--port", -1, code=3)
wait_for_same_head([modern, using(NEW, refused).start(link=modern.magnet, mine=False)])
for node in modern, refused:
    node.kill()

# One old node runs during the switch, and another one is off.
running, absent = Node("running"), Node("absent")
founder = create("founder", "--protocol-version", 1, *using(OLD, running).new_wallet("registrar"))
using(OLD, running).start("--member", link=founder.magnet, mine=False)
absent.start(link=founder.magnet, mine=False)
wait_for_peers(running, absent)
running.cli("submit", "--final", course(1))
wait_until_idle([founder, running, absent])
absent.kill(signal.SIGTERM)

for version in 2, 1, 2:  # the second command cancels the first
    using(NEW, founder).cli("network", "params", "--protocol-version", version, "--yes")
    plan = founder.get("/v1/state/params/next")
    assert plan["protocol_version"] == version
last = plan["from"] - 1
wait_for("the warning", lambda: f"Install a newer version of jotchain before block {last + 1}." in
         str(running.status()["advice"]))
wait_for("the switch", lambda: founder.status()["height"] >= last, 90)
founder.cli("submit", "--final", course(2))
founder.cli("proof", "courses/C001", "courses/C002", "--out", FOLDER / "proof")

check_stopped(running)
assert "install a newer version" in running.cli("submit", course(3), code=1)
assert jotchain("verify", FOLDER / "proof", "--network", founder.network).startswith("VERIFIED")
running.kill(signal.SIGTERM)
check_stopped(absent.start(port=absent.port, mine=False))  # its only peer has blocks of both versions
absent.kill()

using(NEW, running).start("--member", port=running.port, mine=False)
wait_for_same_head([founder, running])
running.cli("submit", "--final", course(3))
assert set(running.records("courses")) == {"C001", "C002", "C003"}
assert running.status()["storage"]["repairs"] == 0 and not running.event("damaged")

# There is no way back, even without the read model.
running.kill(signal.SIGTERM)
for path in running.home.glob("read_model.db*"):
    path.unlink()
before = hash_home(running)
assert f"A newer version of jotchain has written {running.home}/format_version" in using(OLD, running).cli(
    "node", code=1)
assert hash_home(running) == before
