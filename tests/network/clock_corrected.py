"""A clock that was ahead is set back.  The node still notices a dead line, dials again, and votes."""
import sys
import time

from netns.nodes import create_members, wait_for_connections

from harness import FOLDER, course, jotchain, preloading, wait_for
from netns.namespaces import Host, Switch

if not jotchain("--version").endswith("(built in)"):
    print("The libtorrent of the system measures its timers with the time of day.")
    sys.exit(77)

lan = Switch("203.0.113.0/24")
server, office = create_members(Host(lan), Host(lan))
server.start("--alone", mine=True)
server.cli("roles", "peer 2", "--give", "witness", "--force")
skipped = FOLDER / "skipped_seconds"
office.env = {**office.env, **preloading("skip_time"), "SKIPPED_SECONDS": str(skipped)}
office.start("--vote", link=server.magnet)
wait_for("two voters", lambda: server.status()["finality"]["voters"] == 2)

skipped.write_bytes(bytes(4 * 3_600))
wait_for("the jump", lambda: "clock" in str(office.status()["advice"]))
time.sleep(3)  # so that each timer starts anew with the wrong time
skipped.write_bytes(b"")
wait_for("the correction", lambda: "clock" not in str(office.status()["advice"]))
office.host.line.drop()
wait_for("the dead line to be noticed", lambda: not office.peers())
server.kill()
(server.home / "peers.json").unlink()  # so that only the office can dial
server.start("--alone", mine=True)
office.host.line.restore()
wait_for_connections(office, server)
server.cli("submit", course(1))
