"""A node tells systemd when it is ready, and feeds the watchdog while it works or waits.  If its loop hangs, it stops
doing so, and /healthz and `status` say why.  storage_restart.py tests the same during a rebuild."""
import configparser
import signal
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, preloading, course, create_network, wait_for, wait_until_idle
from homes import build_final_chain, events_since_start, wait_until_saved, write_blocks
from supervisor import NotifySocket, check, wait_for_check

UNIT = TESTS.parent / "packaging/jotchain.service"
unit = configparser.ConfigParser(strict=False, interpolation=None)
unit.read(UNIT)
assert (unit["Service"]["Type"], unit["Service"]["WatchdogSec"]) == ("notify", "3min")
assert "time-sync.target" in unit["Unit"]["After"].split()
exposure = subprocess.run(["systemd-analyze", "security", "--offline=yes", "--threshold=17", UNIT],
                          capture_output=True, text=True, timeout=120)
assert exposure.returncode == 0 and "Overall exposure level" in exposure.stdout, exposure

hangs, is_full = FOLDER / "hangs", FOLDER / "is_full"
systemd = NotifySocket("founder")
founder, = create_network("watched", 1, "--interval", 1)
founder.start("--alone", environment={**systemd.environment, **preloading("stalled_disk"),
                                      "DISK_HANGS": str(hangs), "DISK_IS_FULL": str(is_full)})
wait_for("READY=1", lambda: systemd.count("READY"))
wait_for_check(founder, "/healthz", 200, "has finished a step in the last 10 s")
wait_for_check(founder, "/readyz", 200, "takes transactions")
assert not any("EXTEND_TIMEOUT_USEC" in message for message in systemd.wait_for_beats("Running"))

# Only the loop thread hangs, so the API still answers.
wait_until_idle([founder])
hangs.touch()
founder.cli("submit", course(1), "--no-wait")
wait_for_check(founder, "/healthz", 503, "has not finished a step for")
beats = systemd.count("WATCHDOG")
wait_for_check(founder, "/readyz", 503, "has not finished a step for")
assert "This node hangs" in founder.cli("status", code=1)
stalled = check(founder, "/healthz")
wait_for("another second", lambda: check(founder, "/healthz") != stalled)
assert systemd.count("WATCHDOG") == beats
hangs.unlink()
wait_for_check(founder, "/healthz", 200, "ok")
wait_until_idle([founder])

# A restart would not help a node that waits for space.
is_full.touch()
founder.cli("submit", course(2), "--no-wait")
wait_for_check(founder, "/readyz", 503, "The disk is full.")
systemd.wait_for_beats("Running")
wait_for_check(founder, "/healthz", 200, "ok")
is_full.unlink()
wait_for_check(founder, "/readyz", 200, "ok")
wait_until_idle([founder])

link = founder.get("/v1/network")["magnet"]
assert "x.final" in link  # with a final block, a newcomer waits longer for a snapshot
founder.kill(signal.SIGTERM)
wait_for("STOPPING=1", lambda: systemd.count("STOPPING"))
assert systemd.count("READY") == 1

# Nobody answers the node that joins, first about the genesis file and then about a snapshot.
newcomer = Node("newcomer")
for status in "Downloading the genesis file", "Looking for a snapshot":
    systemd = NotifySocket(status, is_abstract=True)
    newcomer.process = subprocess.Popen([JOTCHAIN, "join", link, "--home", newcomer.home, "--port", "-1"],
                                        env=ENV | systemd.environment, stdout=subprocess.DEVNULL)
    systemd.check_start_is_extended(status)
    newcomer.kill()
    (newcomer.home / "registration_blocks.txt").write_bytes((founder.home / "registration_blocks.txt").read_bytes())

# For systemd, a node that reopens after damage is still the same running service.
systemd = NotifySocket("damaged")
damaged = write_blocks(Node("damaged_node"), build_final_chain(10)).start(mine=False, environment=systemd.environment)
wait_until_saved(damaged)
with open(damaged.home / "state/log-0", "r+b") as state:
    state.seek(100)
    state.write(b"damage")
wait_for("the node to reopen", lambda: events_since_start(damaged, "reopened"))
systemd.wait_for_beats("Running")
assert systemd.count("READY") == 1 and not systemd.count("STOPPING")
