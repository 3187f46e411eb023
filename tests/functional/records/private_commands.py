"""Users type private values as plain values, and no token contains them.  `submit` says where they are saved.
`state` shows each value, or why it cannot."""
# Threat: mistyped-action
import itertools
import json
import subprocess

from harness import ENV, FOLDER, JOTCHAIN, Node, claims_of, create_network, fetch, student, wait_for, wait_until_idle

from servers import QuietHandler, serve
founder, member = create_network("commands", 2, "--interval", "1", "--private-keep-seconds", "0")
founder.start("--alone")
posted = []


class Recorder(QuietHandler):
    """Forwards requests to the node, and keeps the bodies."""

    def do_GET(self, body=None):
        status, answer = fetch(founder.api + self.path, body)
        self.reply(status, answer)

    def do_POST(self):
        posted.append(self.read_body())
        self.do_GET(posted[-1])


def run(home, *arguments):
    result = subprocess.run([JOTCHAIN, *arguments, "--home", home], env=ENV, capture_output=True, text=True, timeout=120)
    assert result.returncode == 0, result
    return result


def read_name(home, key, *options):
    """Returns the name of a student, and the notes of the command."""
    result = run(home, "state", "students", key, *options)
    return json.loads(result.stdout)["name"], result.stderr


recorder = serve(Recorder)
recorded = ("--node", recorder)
action = student(1, "Ada Byron")
for mistake, message in [(action.replace("register_", "regster_"), "Unknown action: regster_student"),
                         (action.replace('"name"', '"mame"'), "no field student.mame. Did you mean student.name?"),
                         (action.replace("register_student", "add_course"), "There is no field student."),
                         (student(1, "Ada Byron" * 30), "student.name must be text of 1 to 200 characters"),
                         (f'{{"action":"propose_change","actions":[{action}]}}', "in another transaction")]:
    output = founder.cli("submit", mistake, *recorded, code=1)
    assert message in output and "Byron" not in output and not posted, (output, posted)
assert "private values: only on this node" in run(founder.home, "submit", action, "--no-wait", *recorded).stderr
sent, = posted
token, _, _ = sent.decode().split("~")
assert "Ada Byron" not in json.dumps(claims_of(token))
wait_until_idle([founder])
wait_for("the founder to read the name", lambda: read_name(founder.home, "S001") == ("Ada Byron", ""))
assert read_name(founder.home, "S001", "--digests")[0] == claims_of(token)["actions"][0]["student"]["name"]
assert '"name":"Ada Byron"' in founder.cli("state", "students")

# Without the role, or without a wallet, the command shows the rest of the record and names the role.
member.start("--member", link=founder.magnet, mine=False)
wait_until_idle([founder, member])
for home, *options in ((member.home,), (member.home, "--node", founder.api), (FOLDER, "--node", founder.api)):
    name, note = read_name(home, "S001", *options)
    assert name == {"...": "private"} and "reads_students" in note, (name, note)

assert "Did you mean reads_students?" in founder.cli("roles", "peer 2", "--give", "reads_student", code=2)
founder.cli("roles", "peer 2", "--give", "admin,reads_students", "--take", "miner")
wait_for("the new reader to get the name", lambda: read_name(member.home, "S001")[0] == "Ada Byron")
assert read_name(member.home, "S001", "--node", founder.api)[0] == "Ada Byron"
numbers = itertools.count(2)  # on a busy machine, a block can be faster than the other node
wait_for("a saved value", lambda: "private values: saved on a second node" in founder.cli("submit", student(next(numbers))))
assert "can then read all private values in grades" in founder.cli("roles", "peer 2", "--give", "reads_grades")

founder.cli("submit", student(1, "Ada Lovelace").replace("register_", "update_"))
wait_for("the old name to be deleted", lambda: ["Ada Lovelace", {"...": "deleted"}] == [
    json.loads(line)["value"]["name"] for line in founder.cli("history", "students", "S001", "--json").splitlines()])
first = founder.get("/v1/history/students/S001")["versions"][-1]["height"]
assert "students/S001/name (deleted)" in founder.cli("proof", "students/S001", "--at", first, "--disclose", "name", code=1)
wait_for("the statement of the member",
         lambda: any(other["deleted_up_to"] for other in founder.status()["private"]["members"]))
output = subprocess.run([JOTCHAIN, "status", "--home", founder.home], env=ENV, capture_output=True, text=True).stdout
assert "this node may read certificates, grades, students" in output and "states that it has deleted up to block" in output, output

# The reader gets a block from a stranger, while the only node with the value is stopped.
member.kill()
founder.cli("submit", student(999))
stranger = Node("stranger").start(link=founder.magnet, mine=False)
wait_for("the stranger to have the record", lambda: "S999" in stranger.records("students"))
founder.kill()
member.start("--member", "--alone", "--peer", f"127.0.0.1:{stranger.port}", mine=False)
wait_for("the reader to miss the value", lambda: member.status()["private"]["missing"] and
         "S999" in member.records("students"))
name, note = read_name(member.home, "S999")
assert name == {"...": "not delivered by founder"} and "has not received" in note, (name, note)
