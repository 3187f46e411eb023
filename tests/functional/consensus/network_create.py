"""Blocks 0 to 2 have a low difficulty, so `network create` is fast on any machine.  From block 3 on, the
lowest difficulty of the network applies, which is much higher."""
from harness import UNIVERSITY, Node, claims_of, student

founder = Node("founder")
founder.cli("wallet", "new")
(founder.home / "restored.json").write_text("{}")  # as if the wallet came from a backup
founder.cli("network", "create", *UNIVERSITY, "--name", "quick", "--single-admin")
tokens = (founder.home / "registration_blocks.txt").read_text().splitlines()
blocks = [output for output in map(claims_of, tokens) if "height" in output]
assert [block["height"] for block in blocks] == [0, 1, 2], blocks
assert [block["difficulty"] for block in blocks] == [256] * 3, blocks
lowest = blocks[0]["network"]["params"]["difficulty_min"]
assert lowest > 100 * 256, lowest

founder.start("--alone")
founder.cli("submit", "--wait", 110, student(1))  # on a busy machine, the miner gets little CPU time
assert founder.get("/v1/blocks/3")["difficulty"] == lowest
assert founder.event("mining_kernel")["kernel"] in ("AVX-512", "SHA-NI", "AVX2", "portable")
assert not founder.event("mining_kernel_failed")
assert not (founder.home / "restored.json").exists()
