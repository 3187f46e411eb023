"""A program leaves a data directory untouched if a newer version has written it, or its state, or its read model.  It
does not even repair what looks damaged."""
# Threat: newer-files
import functools
import hashlib
import shutil
import signal
import struct

from harness import FOLDER, TESTS, Node, wait_for
from homes import build_final_chain, hash_home, wait_until_saved, write_blocks

ODD_FACTOR = 0x9e37_79b9_7f4a_7c15

node = Node("node")
node.cli("wallet", "import", TESTS / "keys/founder.pem")
write_blocks(node, build_final_chain(18)).start(mine=False)
wait_until_saved(node)
wait_for("the read model", lambda: node.status()["read_model"]["height"] == 18)
block = node.get("/v1/blocks/4")["id"]
node.kill(signal.SIGTERM)
assert (node.home / "format_version").read_text() == "2\n"
intact = shutil.copytree(node.home, FOLDER / "intact")


def reset():
    """Makes a data directory that a start would repair, and in which --mine would create private.jwe."""
    shutil.rmtree(node.home)
    shutil.copytree(intact, node.home)
    with open(node.home / "blocks.log", "ab") as log:
        log.write(b"a record of a new kind")
    (node.home / "incoming").mkdir(exist_ok=True)
    (node.home / "incoming/download").write_text("a start deletes this")


def check_untouched(message, *commands):
    before = hash_home(node)
    for command in ("node", "--mine"), *commands:
        output = node.cli(*command, code=1)
        assert message in output, (command, output)
        assert hash_home(node) == before, command


def raise_state_format():
    saved = (node.home / "state/saved").read_bytes()
    content = bytes([saved[0] + 1]) + saved[1:-8] + b"new members"
    (node.home / "state/saved").write_bytes(content + hashlib.sha256(content).digest()[:8])


def raise_read_model_version():
    with open(node.home / "read_model.db", "r+b") as file:
        page = bytearray(file.read(4088))
        page[63] += 1
        file.seek(0)
        file.write(page + page_checksum(page + bytes(8)))


def page_checksum(page):
    """See src/foundation/base/page_checksum.cpp."""
    def add(total, word):
        mixed = (total ^ word) * ODD_FACTOR % 2**64
        return (mixed << 29 | mixed >> 35) * ODD_FACTOR % 2**64
    words = struct.unpack("=512Q", page)
    return struct.pack("=Q", functools.reduce(add, (functools.reduce(add, words[i::4], i + 1) for i in range(4)), 0))


reset()
(node.home / "format_version").write_text("3\n")
check_untouched("format_version: it has version 3, and this program supports only versions up to 2. Nothing was changed",
                ("node", "--detach"), ("join", node.magnet), ("chain", "pin", f"4.{block}"), ("resume",),
                ("wallet", "new", "--wallet", "second"), ("wallet", "passwd"))
(node.home / "format_version").write_text("two\n")
check_untouched("format_version is damaged")

for name, change in ("state/saved", raise_state_format), ("read_model.db", raise_read_model_version):
    reset()
    change()
    check_untouched(f"A newer version of jotchain has written {node.home}/{name}")

# A higher number with a wrong checksum is damage.  A directory of the first programs has no format_version.
reset()
(node.home / "format_version").unlink()
for name, offset in ("state/saved", 0), ("read_model.db", 63):
    content = bytearray((node.home / name).read_bytes())
    content[offset] += 1
    (node.home / name).write_bytes(content)
node.start(mine=False)
wait_for("the repaired node", lambda: node.status().get("read_model", {}).get("height") == 18)
assert (node.home / "format_version").exists() and not (node.home / "incoming/download").exists()
