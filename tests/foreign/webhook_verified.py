"""The library `standardwebhooks` verifies the deliveries of a closed network.  They are the changes of `/v1/changes`,
filtered, and without private values.  The receiver in docs/API.md works."""
# Threat: webhook-leak
import atexit
import json
import re
import subprocess

from foreign import npm
from harness import ENV, FOLDER, TESTS, course, create_network, fetch, student, wait_for
from receivers import Receiver

node, = create_network("hooked", 1, "--interval", 1, closed=True)
node.start("--alone")
node.cli("submit", course(1))
everything, students, renamed = Receiver(), Receiver(), Receiver()
secret = node.cli("webhook", "add", "all", everything.url.replace("//", "//user:hidden@"), "--after", "start")
other = node.cli("webhook", "add", "students", students.url, "--collection", "students,nfts")
node.cli("webhook", "add", "renamed", renamed.url, "--action", "update_student", "--collection", "students")
assert secret != other and (node.home / "all.webhook").stat().st_mode & 0o777 == 0o600

rename = json.loads(student(1, "Zoë Newname")) | {"action": "update_student"}
node.cli("submit", student(1, "Zoë Secretname"))
node.cli("submit", json.dumps([json.loads(course(2)), rename]))
node.cli("submit", "change_student_id", "student=S001", "new_id=S002")
students.wait_for("S002")
everything.wait_for("S002")
renamed.wait_for("S001")

changes = node.get("/v1/changes?limit=1000")["changes"]
wait_for("all changes", lambda: [event["data"] for event in everything.accepted] == changes)
assert [(event["type"], event["data"]["key"]) for event in students.accepted] == [
    ("record.changed", "S001"), ("record.changed", "S001"), ("record.deleted", "S001"), ("record.changed", "S002")]
assert renamed.accepted == [students.accepted[1]]
assert renamed.accepted[0]["data"]["actions"] == ["add_course", "update_student"]
assert fetch(node.api + "/v1/changes")[0] == 401

assert "accepted" in node.cli("webhook", "test", "all")
requests = everything.requests
assert npm.node("webhook_verify.cjs", secret=secret, requests=requests) == everything.accepted
assert everything.accepted[-1]["type"] == "webhook.test"
assert [request["headers"]["webhook-id"] for request in requests[:-1]] == [change["id"] for change in changes]
assert requests[0]["headers"]["Authorization"] == "Basic dXNlcjpoaWRkZW4="
altered = requests[-2] | {"body": requests[-2]["body"].replace('"height":', '"height":1')}
assert npm.node("webhook_verify.cjs", secret=secret, requests=[altered]) == ["No matching signature found"]
assert npm.node("webhook_verify.cjs", secret=other, requests=requests[:1]) == ["No matching signature found"]

assert not re.search("Secretname|Newname|John", json.dumps(requests))
shown = json.dumps(node.status()) + node.cli("metrics") + json.dumps(node.events())
assert everything.url.split("/")[2] not in shown
assert not re.search("hidden|whsec_", shown + node.cli("webhook", "list") + node.cli("webhook", "list", "--json"))

(FOLDER / "node_modules").symlink_to(npm.TREE / "node_modules")
example = re.search(r"```js\n(.*?)```", (TESTS.parent / "docs/API.md").read_text(), re.S)[1]
students.stop()
(FOLDER / "receiver.mjs").write_text(example.replace("9000", str(students.reservation.getsockname()[1])))
program = subprocess.Popen(["node", FOLDER / "receiver.mjs"], env=ENV | {"SECRET": other}, stdout=subprocess.PIPE,
                           text=True)
atexit.register(program.kill)
node.cli("submit", student(3))
assert program.stdout.readline() == "record.changed students S003\n"
