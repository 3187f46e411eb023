"""Each line of the log is one event of the node, in both formats, whatever a peer sends.  The log contains no records."""
# Threat: forged-log-line
import json
import os
import re
import subprocess
import types

from harness import ENV, FOLDER, JOTCHAIN, Node, create_network, student, wait_for
from homes import FOUNDER, build_final_chain, write_blocks
from hostile import HostilePeer, entry_ids

# The refusal of a block quotes the name of an unknown action.
FORGED = 'x\n2031-01-01T00:00:00Z forged\r\x1b[2K\u2028\x85\n{"event":"forged"}'
ESCAPED = r'x\n2031-01-01T00:00:00Z forged\u000d\u001b[2K\u2028\u0085\n{"event":"forged"}'
TIME = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ "


def forged_block(chain):
    return chain.block([chain.transaction(FOUNDER, {"action": FORGED}, seq=1)])


def start(node, *options, is_journal=False):
    path = FOLDER / f"{node.name}.log"
    with open(path, "wb") as log:
        file = os.fstat(log.fileno())
        journal = {"JOURNAL_STREAM": f"{file.st_dev}:{file.st_ino + (not is_journal)}"}
        node.process = subprocess.Popen([JOTCHAIN, "node", "--home", node.home, "--port", "-1", *options],
                                        env=ENV | journal, stdout=log, stderr=log)
    return lambda: path.read_bytes().decode()


def log_of_attack(name, *options, is_journal=False):
    """Returns the lines of a node that gets the forged block from a peer."""
    chain = build_final_chain(2)
    node = write_blocks(Node(name), chain)
    read_log = start(node, *options, is_journal=is_journal)
    ready = wait_for("the link", lambda: re.search(r'(magnet:[^\\\s"]*127\.0\.0\.1:(\d+))\D', read_log()))
    peer = HostilePeer(types.SimpleNamespace(magnet=ready[1], port=int(ready[2]), network=chain.tip.network))
    token, entry = forged_block(chain)
    peer.send("head", token=token, entries=entry_ids([entry]))
    peer.receive("get", 300)
    peer.send("entries", tokens=[entry])
    peer.wait_closed(300)
    node.cli("stop")
    return read_log().splitlines()


lines = log_of_attack("text")
assert all(re.match(TIME + "(?!forged)", line) for line in lines), lines
assert sum(bool(re.match(TIME + "warning: disconnected peer .*" + re.escape(ESCAPED), line)) for line in lines) == 1, lines

lines = log_of_attack("json", "--json")
events = [json.loads(line) for line in lines]
assert all(event["event"] != "forged" and event["time"] and event["level"] for event in events), events
assert [event["level"] for event in events if FORGED in event["text"]] == ["warning"], events
assert "\x1b" not in "".join(lines)

lines = log_of_attack("journal", is_journal=True)
assert all(re.match(f"<4>{TIME}warning: |<6>{TIME}(?!forged|warning)", line) for line in lines), lines

# The author of a link chooses the genesis file.  The error that ends the node quotes it.
chain = build_final_chain(1)
chain.lines.append(forged_block(chain))
node = write_blocks(Node("genesis"), chain)
read_log = start(node, "--json")
assert node.process.wait(300) == 3
event, = map(json.loads, read_log().splitlines())
assert (event["event"], event["level"]) == ("failed", "error") and FORGED in event["text"], event
read_log = start(node)
assert node.process.wait(300) == 3
line, = read_log().splitlines()
assert re.match(TIME + "error: ", line) and ESCAPED in line, line
line, = node.cli("node", "--port", -1, code=3).splitlines()
assert line.startswith("error: ") and ESCAPED in line, line

# Even the most detailed log has no value of a record, of a refused transaction or of a search.
founder, = create_network("personal", 1, "--interval", 1)
founder.start("--alone", "--log-level", "trace")
action = student(1, "Zoë Quarrington", "Palaeography")
founder.cli("submit", action)
founder.cli("submit", action, code=1)
assert founder.get("/v1/private/students?q=Quarrington", signed_in=True)["records"]
founder.cli("stop")
log = json.dumps(founder.events())
assert "has read /v1/private/students" in log and '"trace"' in log
assert not re.search("Quarrington|Palaeography|S001", log), log
