"""The names of commands, options and parameters of release 48123db still work, and the help does not show them."""
import json
import signal

import archives  # noqa: F401
from harness import create_network, jotchain, wait_until_idle
from releases.interface import read_help_pages

node, = create_network("names", 1, "--interval", 1, protocol=1)
node.start("--alone", "--vote-anew", "--links-per-address=3")
assert "--connections-per-address" in node.cli("node", "--links-per-address", "many", code=2)
assert "Missing argument: link" in node.cli("join", "--vote-anew", "--links-per-address", 3, code=2)

node.cli("network", "params", "--law", 1, "--set", "finality_patience=5000")
assert node.get("/v1/state/params/next")["params"]["finality_timeout_blocks"] == 5000
assert "pass --after BLOCKS" in node.cli("network", "params", "--from", 500, "--set", "gap_max=20", code=2)

wait_until_idle([node])
block = node.get("/v1/blocks/3")["id"]
node.kill(signal.SIGTERM)
node.cli("chain", "choose", f"3.{block}")
assert json.loads((node.home / "pinned.json").read_text())["id"] == block
assert "directory choose does not exist" in jotchain("chain", "--home", "choose", code=2)

pages = read_help_pages()
assert ("chain", "choose") not in pages
for text in *pages.values(), jotchain("manual"), jotchain("completion", "bash"):
    assert not any(name in text.replace("\\-", "-") for name in ("--vote-anew", "--links-per-address", "--law"))
