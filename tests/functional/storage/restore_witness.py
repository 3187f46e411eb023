"""The only witness is restored from an old backup.  It makes no second chain final, although it is
killed, and at first reaches no peer."""
# Threat: old-backup
import json
import shutil
import signal

from harness import FOLDER, TESTS, Node, wait_for
from homes import FOUNDER, build_final_chain, wait_until_saved, write_blocks
from hostile import HostilePeer

LAST_VOTE = 44
ACTION = json.dumps({"action": "set_roles", "wallet": FOUNDER.kid, "give": ["registrar"], "take": []})
witness = write_blocks(Node("witness"), build_final_chain(25))
witness.cli("wallet", "import", TESTS / "keys/founder.pem")
wait_until_saved(witness.start(mine=False))
witness.cli("backup", FOLDER / "whole")
assert "needs a peer" in witness.cli("backup", FOLDER / "small", "--without-segments")
for name in "whole", "small":
    Node(f"from_{name}").cli("restore", FOLDER / name, "--old-node-is-gone")
assert list(FOLDER.glob("from_whole/segments/*")) and not list(FOLDER.glob("from_small/segments/*"))
witness.kill()
shutil.rmtree(witness.home)

assert "--old-node-is-gone" in witness.cli("restore", FOLDER / "whole", code=2)
witness.cli("restore", FOLDER / "whole", "--old-node-is-gone")
mark = witness.home / "restored.json"


def find_texts(start):
    return [event["text"] for event in witness.events() if event["text"].startswith(start)]


# It has a transaction to mine, and its service file still has options from an earlier emergency.
# A stranger claims that there are no later blocks.
witness.start("--vote-without-history", "--alone")
stranger = HostilePeer(witness)
witness.cli("submit", "--no-wait", ACTION)
wait_for("the end of the time for connecting", lambda: "has reached the node of a member" in str(find_texts("restored from")))
assert "was restored from a backup" in witness.cli("status", code=1)
assert witness.status()["height"] == 25 and not find_texts("voted")
witness.kill()

# It is killed when it has found its last vote.
peer = write_blocks(Node("peer"), build_final_chain(LAST_VOTE + 1)).start(mine=False)
final = peer.status()["finality"]["final"]
witness.start("--peer", f"127.0.0.1:{peer.port}")
wait_for("the last vote", lambda: not mark.exists() or json.loads(mark.read_text())["target"] == LAST_VOTE)
witness.kill()

witness.start("--peer", f"127.0.0.1:{peer.port}", "--only-member")  # the peer has no wallet
wait_for("the end of the recovery", lambda: not mark.exists())
assert find_texts("restored from")[-1].endswith(f"votes only above block {LAST_VOTE}")
assert "final after" in witness.cli("submit", "--final", ACTION)
assert min(int(text.split()[-1]) for text in find_texts("voted")) > LAST_VOTE
wait_for("the peer to follow", lambda: peer.status()["finality"]["final"]["height"] > LAST_VOTE)
assert witness.get(f"/v1/blocks/{final['height']}")["id"] == final["id"]
assert not peer.status()["finality"]["evidence"]
witness.kill(signal.SIGTERM)

# A node without old blocks gets them from its peer.
reader = Node("reader")
reader.cli("restore", FOLDER / "small", "--old-node-is-gone")
reader.start("--peer", f"127.0.0.1:{peer.port}", mine=False)
wait_for("all blocks", lambda: reader.head() == peer.head() and not (reader.home / "missing_blocks").exists())
