"""A miner that often saves its state, completes a segment and switches to a new base, and the checks after its crash."""
import collections
import hashlib
import json
import os
import random
import re
import signal
import time

from harness import ENV, FOLDER, create_network, preloading, read_events, wait_for
from jotchain import Client, Wallet

IS_LONG = os.environ.get("JOT_LONG_TESTS") == "1"
SEED = int(os.environ.get("JOT_SEED", random.randrange(1 << 32)))
print(f"JOT_SEED={SEED}", flush=True)
random.seed(SEED)

# A miner makes one block per second, so its clock and that of the client skip a second before each transaction.
SKIPPED = FOLDER / "skipped_seconds"
SKIPPED.touch()
time.time = lambda: time.time_ns() / 1e9 + SKIPPED.stat().st_size

FAST = {**preloading("skip_time"), "SKIPPED_SECONDS": str(SKIPPED)}
RECORDING, KILL_ORDER = FOLDER / "recording", FOLDER / "kill_order"
RECORDER = FAST | preloading("skip_time", "record_writes") | {"RECORD_WRITES": str(RECORDING),
                                                              "KILL_ORDER": str(KILL_ORDER)}

# A head that the API has shown, and the size of the recording just after that.
Head = collections.namedtuple("Head", "position height id")


def create_miner():
    node, = create_network("crashes", 1, "--interval", 1, "--segment-blocks", 10)
    return Miner(node, Wallet.open(node.home / "wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"]))


class Miner:
    def __init__(self, node, wallet):
        self.node, self.wallet = node, wallet
        self.heads = []
        self.log = FOLDER / f"{node.name}.log"
        self.log.touch()

    def start(self, environment=FAST):
        KILL_ORDER.unlink(missing_ok=True)
        self.log_start = self.log.stat().st_size
        self.node.start("--alone", "--base-changes", 1, "--api-rate", 0, "--log-level", "trace", environment=environment)
        self.client = Client(self.node.api, network=self.node.network)
        self.client.sign_in(self.wallet)

    def events(self, *names):
        """Returns the events with these names since the last start."""
        return [event for event in read_events(self.log, self.log_start) if event["event"] in names]

    def reported_as_saved(self, log_bytes=None):
        """Returns the height of the last state that this part of the log calls saved."""
        lines = self.log.read_bytes()[:log_bytes].split(b"\n")[:-1]
        return max((json.loads(line)["height"] for line in lines if b'"event":"saved"' in line), default=0)

    def work(self):
        """Notes the head, and submits a change unless one is pending.  Returns the status."""
        status = self.client.request("/v1/status")
        self.heads.append(Head(RECORDING.stat().st_size, status["height"], status["head"]))
        if not status["pending"]:
            os.truncate(SKIPPED, SKIPPED.stat().st_size + 1)
            action = "update_student" if self.client.record("students", "S") else "register_student"
            text = f"after block {status['height']}"
            self.client.submit({"action": action, "student": {"id": "S", "name": text, "department": text}})
        time.sleep(0.01)
        return status

    def work_until(self, what, condition):
        wait_for(what, lambda: any(condition(self.work()) for _ in range(20)))

    def work_until_killed(self):
        try:
            self.work_until("the node to be killed", lambda status: False)
        except Exception:  # A request can fail in many ways, but only the kill excuses that.
            assert self.node.process.wait(60) == -signal.SIGKILL, self.log.read_text()[-3000:]

    def kill_after(self, count, text):
        """Works until the node has made `count` changes on its disk, after one that mentions `text`."""
        KILL_ORDER.write_text(f"{count} {text}")
        self.work_until_killed()

    def check_recovery(self, head, saved):
        """Checks that a node that has just started has this Head, if any, and a state of at least this height."""
        restored = self.events("restored")[0]
        assert restored["saved"] >= saved, f"lost the state of block {saved}: {restored}"
        if head:
            assert self.node.status()["height"] >= head.height, f"lost {head}"
            assert self.node.get(f"/v1/blocks/{head.height}")["id"] == head.id, f"lost {head}"
        student = self.client.record("students", "S", private=True)
        assert not student or student["name"] == student["department"], f"lost a private value: {student}"

    def check_files(self):
        """Waits for the check that follows an unclean exit.  A crash must not cause a rebuild."""
        def damage():  # A torn write to private.log cannot be told from damage, but it loses no saved value.
            return [event for event in self.events("damaged", "reopened") if "private.log" not in event["text"]]
        wait_for("the check of all files", lambda: damage() or self.node.event("files_checked", self.log_start))
        assert not damage(), damage()


def check_blocks_outside_state(home, heads):
    """An operator may delete `state/`, so other files must have every block."""
    paths = [home / "registration_blocks.txt", *home.glob("blocks.log"), *home.glob("segments/*.txt")]
    ids = {hashlib.sha256(line).hexdigest() for path in paths for line in path.read_bytes().split(b"\n")}
    missing = {head.height for head in heads if head.id not in ids}
    assert not missing, f"lost the blocks {sorted(missing)}"


def is_in_switch(home):
    """Returns whether `state/` has an unfinished generation, or still the log of the old one."""
    bases, logs = ({int(re.search(r"\d+", path.name)[0]) for path in home.glob(f"state/{kind}-*")}
                   for kind in ("base", "log"))
    return bool(logs) and max(bases, default=0) > min(logs)
