"""A failing receiver shows in the status, the metrics and the list, and delays nothing else.  The operator can replay
and skip changes.  Wrong input and damaged files get an explanation, and a backup has the webhooks."""
# Threat: hostile-receiver
import json
import re
import signal
import threading

from harness import FOLDER, Node, course, create_network, jotchain, wait_for
from receivers import Receiver

node, = create_network("failures", 1, "--interval", 1)
good, bad, elsewhere = Receiver(), Receiver(), Receiver()


def webhook(*arguments, code=0):
    return node.cli("webhook", *arguments, code=code)


def listed(name):
    return next(one for one in json.loads(webhook("list", "--json"))["webhooks"] if one["name"] == name)


def wait_for_problem(text, name="bad"):
    def has_problem():
        problem = next((one.get("problem") for one in node.status().get("webhooks", ()) if one["name"] == name), "")
        return problem is None if text is None else text in (problem or "")
    wait_for(f"the problem {text}", has_problem)


def try_again():
    """Returns when the attempt has ended, so that the earlier delivery sends no more."""
    webhook("replay", "bad")
    files = node.home / "bad.webhook", node.home / "bad.progress"
    wait_for("the attempt", lambda: len({json.loads(file.read_text())["revision"] for file in files}) == 1)


def metric(name):
    return float(re.search(rf'^jotchain_webhook_{name}{{name="bad"}} (\S+)', node.cli("metrics"), re.M)[1])


def add_course(number):
    node.cli("submit", course(number), "--final")
    good.wait_for(f"C{number:03}")


assert "no webhooks" in webhook("list")
assert "running node" in webhook("add", "good", good.url, code=1)
assert "not the data directory" in jotchain("webhook", "list", "--home", FOLDER / "none", code=2)
webhook("add", "good", good.url, "--collection", "courses", "--after", "start")
node.start("--alone")
for arguments, code, words in [
        (("add", "../x", good.url), 2, "lower-case"), (("add", "good", good.url), 1, "already"),
        (("add", "x", "ftp://127.0.0.1/"), 2, "https://"), (("add", "x", "127.0.0.1"), 2, "https://"),
        (("add", "x", good.url + "\r\nX: y"), 2, "no spaces"), (("add", "x", good.url + "x" * 2000), 2, "2000"),
        (("add", "x", good.url, "--collection", "No"), 2, "not the name"),
        (("add", "x", good.url, "--action", ""), 2, "not the name"),
        (("add", "x", good.url, "--after", "yesterday"), 2, "--after must"),
        (("add", "x", good.url, "--after", 9999), 1, "last final block"),
        (("add", "x", good.url, "--after", "0-0123456789abcdef"), 1, "another network"),
        (("remove", "../good"), 1, "no webhook"), (("test", "x"), 1, "no webhook"), (("replay", "x"), 1, "no webhook")]:
    assert words in webhook(*arguments, code=code), arguments
assert "no collection called corses" in webhook("add", "typo", elsewhere.url, "--collection", "corses", code=1)
assert "no action called add" in webhook("add", "typo", elsewhere.url, "--action", "staff.add,add", code=1)

# A change that fails holds back the later ones of its webhook, and of no other.
bad.answer_with(500, body=b"\x1b[31m hostile text")
webhook("add", "bad", bad.url, "--collection", "courses")
add_course(1)
add_course(2)
wait_for_problem("status 500")
first = good.accepted[0]["data"]["id"]
assert first in listed("bad")["problem"] and "status 500" in webhook("test", "bad", code=1)
shown = node.cli("status", code=1)
assert "The webhook bad fails" in shown and "hostile" not in shown, shown
assert metric("failing") == 1 and metric("failures_total") >= 1 and metric("deliveries_total") == 0
assert metric("height") < good.accepted[0]["data"]["height"]
assert {request["event"]["data"].get("key") for request in bad.requests} == {"C001", None}

bad.answer_with(307, {"Location": elsewhere.url})
try_again()
wait_for_problem("no redirect")
bad.answer_with(429, {"Retry-After": 3_000})
try_again()
wait_for_problem("status 429")
attempts = len(bad.requests)
bad.answer_with(410)
add_course(3)
assert len(bad.requests) == attempts and not elsewhere.requests

try_again()
wait_for_problem("sends no more")
bad.answer_with(200, body=bytes(1 << 20))
node.kill()
node.start("--alone")
add_course(4)
assert "sends no more" in listed("bad")["problem"] and not bad.accepted

# The operator skips the first change, and later has it sent after all.
webhook("replay", "bad", "--after", first)
bad.wait_for("C004")
wait_for_problem(None)
assert bad.keys() == ["C002", "C003", "C004"] and metric("failing") == 0
webhook("replay", "bad", "--after", "start")
wait_for("the replay", lambda: len(bad.accepted) == 7)
assert bad.accepted[4:] == bad.accepted[:3] and bad.accepted[3] == good.accepted[0]

# A receiver that never answers does not keep the node from working, or from ending.
never = threading.Event()
bad.answer = lambda _: never.wait()
add_course(5)
wait_for("the request", lambda: bad.requests[-1]["event"]["data"]["key"] == "C005")
add_course(6)
node.kill(signal.SIGTERM)
assert node.process.returncode == 0

node.cli("backup", FOLDER / "backup")
bad.answer_with(204)
node = Node("restored")
node.cli("restore", FOLDER / "backup", "--old-node-is-gone")
node.start("--alone")
wait_for_problem("was restored", "bad")
for name in "bad", "good":
    webhook("confirm", name)
bad.wait_for("C006")
assert bad.keys()[-2:] == ["C005", "C006"]

# With the printed position, a new webhook continues without a gap.
position = webhook("remove", "bad").split()[-1]
wait_for("the removal", lambda: [one["name"] for one in node.status().get("webhooks", ())] == ["good"])
wait_for("its files to disappear", lambda: not list(node.home.glob("bad.*")))
assert json.loads(webhook("add", "next", elsewhere.url, "--after", position, "--json"))["position"] == position

saved = json.loads((node.home / "good.webhook").read_text())
(node.home / "good.webhook").write_text(json.dumps(saved | {"after": "1-0123456789abcdef", "revision": "other"}))
wait_for_problem("another network", "good")
(node.home / "good.webhook").write_text(json.dumps(saved | {"after": "9999", "revision": "third"}))
wait_for_problem("after the last final block", "good")
(node.home / "good.webhook").write_text("{")
wait_for_problem("is damaged", "good")
assert "is damaged" in listed("good")["problem"] and "is damaged" in webhook("test", "good", code=1)
assert webhook("remove", "good").endswith("--after 9999")
