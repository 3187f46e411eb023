"""A node that has started from a snapshot validates the older blocks.  It continues after a kill and after damage,
and pauses while the disk is nearly full.  At the end, it has the whole history, and mines and votes."""
# Threat: invalid-history
from harness import FOLDER, fetch, wait_for, wait_until_idle
from histories import (HEIGHT, HIDDEN, complete_source, events_named, make_founder, make_source, submit_note,
                       wait_for_status, wait_until_stuck)

source = make_source("source")
node = make_founder("newcomer")


def start(*arguments, link=None):
    node.start("--vote-without-history", *arguments, link=link, port=node.port or -1)


start(link=source.magnet)
history = wait_until_stuck(node)
assert history["postponed"] == ["old_blocks", "private_values", "voting", "mining"], history
assert f"validated up to block 15 of {HEIGHT}" in node.cli("status")
assert node.records("notes") == {"k": "50"}
assert "ask another node" in node.cli("block", "export", "0", "24", code=1)
(FOLDER / "notes.csv").write_text("text\nk\n")
output = node.cli("import", FOLDER / "notes.csv", "--action", "note", "--dry-run", code=1)
assert "use another node with --node" in output, output
fetch(node.api + "/v1/private/notes/k", headers={"Authorization": f"Bearer {node.api_key()}"})
wait_for("the reason in the log", lambda: "until the history is validated" in str(events_named(node, "access")))

# After a kill and damage to the provisional store, the node gets the snapshot again and keeps its progress.
node.kill()
base = node.home / f"snapshot/state/base-{history['snapshot']}"
base.write_bytes(bytes(base.stat().st_size))
start()
wait_until_stuck(node)
assert events_named(node, "history_started")[-1]["validated"] == 15

node.kill()
start("--disk-reserve", 1 << 30)
wait_for_status(node, "the pause", lambda status: status["history"]["state"] == "paused")
node.kill()
start()
wait_until_stuck(node)

# Nobody mines this transaction before the handover.
submit_note(node)
complete_source(source)
wait_for("the handover", lambda: node.event("history_validated"))
wait_for_status(node, "a new final block", lambda status: status["finality"]["final"]["height"] > HEIGHT)
wait_until_idle([node, source])

names = [event["event"] for event in node.events()]
handover = names.index("history_validated")
assert handover < names.index("mined") and handover < names.index("voted"), names
assert "history_segment" in names
fetched_again = [event for event in node.events()[handover:] if event["text"].startswith(f"block {HEIGHT} ")]
assert not fetched_again, fetched_again
assert "history" not in node.status() and "private" in node.status()
assert not list(node.home.glob("snapshot*"))
assert source.records("notes") == {"k": "new"}
assert node.get("/v1/blocks/5") == source.get("/v1/blocks/5")
assert (node.home / HIDDEN).read_bytes() == (source.home / HIDDEN).read_bytes()
path = "/v1/history/notes/k?limit=100"
wait_for("the whole history of the record", lambda: node.get(path) == source.get(path))
