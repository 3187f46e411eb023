"""A saver thread that hangs fails the health checks, starves the watchdog and is named by `status`.  A slow one
does none of this."""
from harness import FOLDER, Node, preloading, wait_for
from homes import build_final_chain, write_blocks
from supervisor import NotifySocket, check, wait_for_check

chain = build_final_chain(10)


def start(name, sync_seconds):
    node, systemd, delay = write_blocks(Node(name), chain), NotifySocket(name + ".socket"), FOLDER / f"{name}.delay"
    delay.write_text("." * sync_seconds)
    node.start(mine=False, environment={**systemd.environment, **preloading("slow_saver"),
                                        "SYNC_SECONDS": str(delay)})
    return node, systemd, delay


slow, slow_systemd, _ = start("slow", 2)
hung, systemd, delay = start("hung", 10_000)

wait_for_check(hung, "/healthz", 503, "saves the state has made no progress")
wait_for_check(hung, "/readyz", 503, "saves the state has made no progress")
assert "the thread that saves its state" in hung.cli("status", code=1)
assert len(hung.status()["advice"]) == 1 and hung.event("saver_stalled")
beats, stalled = systemd.count("WATCHDOG"), check(hung, "/healthz")
wait_for("another second", lambda: check(hung, "/healthz") != stalled)
assert systemd.count("WATCHDOG") == beats

delay.unlink()
wait_for_check(hung, "/healthz", 200, "ok")
systemd.wait_for_beats("Running")
assert hung.event("saver_resumed")
for node in slow, hung:
    wait_for("the state to be saved", lambda node=node: node.status()["storage"]["saved"] > 0)

# All syncs of the first save together take longer than the limit of 30 s.
assert not slow.event("saver_stalled")
slow_systemd.wait_for_beats("Running")
