"""On a node that starts from a snapshot, a webhook waits for the older blocks that it needs, and misses no change."""
from harness import wait_for
from histories import complete_source, make_founder, make_source, submit_note, wait_for_status, wait_until_stuck
from receivers import Receiver

source = make_source("source")
node = make_founder("newcomer")
node.start("--vote-without-history", link=source.magnet)
wait_until_stuck(node)

whole, recent = Receiver(), Receiver()
node.cli("webhook", "add", "whole", whole.url, "--collection", "notes", "--after", "start")
node.cli("webhook", "add", "recent", recent.url, "--collection", "notes")
status = wait_for_status(node, "the problem", lambda now: any("problem" in one for one in now.get("webhooks", ())))
[(name, problem)] = [(one["name"], one["problem"]) for one in status["webhooks"] if "problem" in one]
assert name == "whole" and "has started from a snapshot" in problem, status["webhooks"]
assert not whole.requests

submit_note(node)
complete_source(source)
for receiver in recent, whole:
    wait_for("the new note", lambda got=receiver.accepted: got and got[-1]["data"]["value"] == "new", 120)
changes = node.get("/v1/changes?collection=notes&limit=1000")["changes"]
assert [change["value"] for change in changes] == [*map(str, range(3, 51)), "new"]
assert [event["data"] for event in whole.accepted] == changes
assert [event["data"] for event in recent.accepted] == changes[-1:]
