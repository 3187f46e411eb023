"""A node repairs its genesis file and its pinned block from their copies.  Without a copy, or with a damaged last
vote, it does not start and says what to do."""
# Threat: damaged-node-files
import json
import subprocess

from harness import JOTCHAIN, Node, create_network
from homes import build_final_chain, wait_until_saved, write_blocks


def change_number(file, member):
    content = json.loads(file.read_text())
    file.write_text(json.dumps(content | {member: content[member] ^ 1}))


def refusal_of(refusing, *options):
    result = subprocess.run([JOTCHAIN, "node", "--home", refusing.home, "--port", "-1", *options], env=refusing.env,
                            capture_output=True, text=True, timeout=60)
    assert result.returncode > 0, result
    return result.stdout + result.stderr


node = write_blocks(Node("node"), build_final_chain(18)).start(mine=False)
wait_until_saved(node)
block = node.get("/v1/blocks/4")["id"]
node.kill()
node.cli("chain", "pin", f"4.{block}")
genesis, pin = node.home / "registration_blocks.txt", node.home / "pinned.json"
blocks, pinned = genesis.read_bytes(), pin.read_text()
for damage in genesis.unlink, lambda: genesis.write_bytes(blocks[:-9] + bytes([blocks[-9] ^ 1]) + blocks[-8:]):
    damage()
    change_number(pin, "height")
    node.start(mine=False).kill()
    assert (genesis.read_bytes(), pin.read_text()) == (blocks, pinned)

for copy in pin, node.home / "pinned.copy.json":
    change_number(copy, "height")
assert "Pin the block again" in refusal_of(node)

# Older versions wrote no checksum.
pin.write_text(json.dumps({name: value for name, value in json.loads(pinned).items() if name != "checksum"}))
node.start(mine=False).kill()

for copy in [genesis, *node.home.glob("*/blocks-000000.txt")]:
    copy.unlink()
assert "registration_blocks.txt is missing" in refusal_of(node)

witness, = create_network()
change_number(witness.home / "votes.json", "target")
assert "votes.json in the data directory is damaged" in refusal_of(witness, "--mine")
