"""`verify` verifies a file of blocks without a node.  It refuses blocks in the wrong order, missing blocks, changed
bytes, and blocks of an unexpected network."""
import hashlib
import json
import os
import re

from harness import FOLDER, create_network, jotchain

home = create_network()[0].home
good = (home / "registration_blocks.txt").read_bytes()
lines = good.decode().splitlines(keepends=True)
counts = []
for line in lines:
    if line.split(".")[0] == lines[0].split(".")[0]:
        counts.append([])
    counts[-1].append(line)
blocks = ["".join(block) for block in counts]
assert [len(block) > 1 for block in counts] == [False, True, True], counts


def refused(text, rule):
    path = FOLDER / "bent.txt"
    path.write_text(text)
    output = jotchain("verify", path, code=1)
    assert rule in output, output


# Valid blocks are verified only if they belong to a known network.
file, trust = home / "registration_blocks.txt", FOLDER / "network.json"
network = hashlib.sha256(lines[0][:-1].encode()).hexdigest()
assert jotchain("verify", file, "--home", home).startswith("VERIFIED\nAll 3 blocks are valid")
assert json.loads(jotchain("verify", file, "--home", home, "--json"))["blocks"] == 3
network = json.loads(jotchain("verify", file, "--home", home, "--json"))["network"]
assert "ends before the pinned block 9" in jotchain("verify", file, "--network", network, "--pin", "9." + network)
assert jotchain("verify", file, code=1).startswith("NOT VERIFIED: the 3 blocks are valid, but")
for known, code in (network, 0), ("0" * 64, 1):
    trust.write_text(json.dumps({"network": known}))
    for options in (("--trust", trust), ("--network", known)):
        output = jotchain("verify", file, *options, code=code)
        assert output.startswith("NOT VERIFIED: the blocks are of network" if code else "VERIFIED"), output
block_2 = hashlib.sha256(blocks[2].split("\n")[0].encode()).hexdigest()
assert jotchain("verify", file, "--pin", f"2.{block_2}").startswith("VERIFIED")
assert "a different block 1 from the one that you trust" in jotchain("verify", file, "--pin", f"1.{block_2}", code=1)
assert "They end below the block that you trust" in jotchain("verify", file, "--pin", f"3.{block_2}", code=1)
refused("".join(reversed(blocks)), "bad_genesis")
refused(blocks[0] + blocks[2], "unknown_parent")
refused(blocks[0] + blocks[1][:-1], "block_shape")
refused(blocks[0] + blocks[1].replace(counts[1][1], counts[1][2], 1), "wrong_entries_root")
refused("# jotchain\n", "line 1 is not a block token. Invalid token")
# The first, middle and last byte of each part of each token, and each separator.  `scripts/test --long` adds every 97th
# byte.  The unit test of the verifier changes every byte.
parts = [match.span() for match in re.finditer(rb"[^.\n]+", good)]
positions = [at for first, end in parts for at in (first, (first + end) // 2, end - 1, end)]
if os.environ.get("JOT_LONG_TESTS"):
    positions += range(0, len(good), 97)
for at in positions:
    changed = bytearray(good)
    changed[at] ^= 1
    path = FOLDER / "bent.txt"
    path.write_bytes(changed)
    jotchain("verify", path, code=1)
jotchain("verify", FOLDER / "none.txt", code=2)
jotchain("nonsense", code=2)
