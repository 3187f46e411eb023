"""The tutorial in docs/REGISTERS.md works as it is written.  The test runs its commands: they test a new
contract, register it in a running network of three nodes, call it from another node, and replace it by
version 2.  After a restart, a node computes the same records from its blocks."""
import atexit
import os
import pathlib
import re
import signal
import subprocess

from harness import (ENV, FOLDER, JOTCHAIN, TESTS, create_network, use_private_network, wait_for,
                     wait_for_same_head, wait_until_idle)

use_private_network()

tutorial = (TESTS.parent / "docs/REGISTERS.md").read_text().partition("\n## Writing actions\n")[2].partition("\n## ")[0]
parts = re.findall(r"^```(\w+)( \w+)?\n(.*?)^```$", tutorial, re.M | re.S)
assert [kind for kind, *_ in parts].count("jot") == 1 and len(parts) >= 6

(FOLDER / "bin").mkdir()
os.symlink(pathlib.Path(JOTCHAIN).resolve(), FOLDER / "bin" / "jotchain")
PATH = f"{FOLDER / 'bin'}:{os.environ['PATH']}"


def bash(text, home, code=0):
    result = subprocess.run(["bash", "-euo", "pipefail", "-c", text], cwd=FOLDER, capture_output=True,
                            env={**ENV, "PATH": PATH, "JOTCHAIN_HOME": str(home)}, text=True,
                            timeout=200)
    assert result.returncode == code, f"{text}\n{result.stdout}{result.stderr}"
    return result.stdout + result.stderr


def dev_has_registered():
    printed = (FOLDER / "dev.log").read_text()
    assert dev.poll() is None, printed
    return "return_book version 1" in printed


nodes = create_network("tutorial", 3)
nodes[0].start()
for node in nodes[1:]:
    node.start(link=nodes[0].magnet)
outputs = []
temporary = FOLDER / "temporary"  # where `dev` creates its data directory
temporary.mkdir()
for kind, where, text in parts:  # where: "", or " second" (node), " dev", or " there" (the terminal beside `dev`)
    if kind == "jot":
        (FOLDER / "library.jot").write_text(text)
        continue
    if where == " dev":
        log = open(FOLDER / "dev.log", "w")
        dev = subprocess.Popen(["bash", "-euc", "exec " + text], cwd=FOLDER, stdout=log, stderr=log,
                               env={**ENV, "PATH": PATH, "TMPDIR": str(temporary)})
        atexit.register(dev.kill)  # its node ends with it
        wait_for("dev to register the contract", dev_has_registered, 60)
        continue
    if where == " there":
        export = re.search(r"^ *export .*$", (FOLDER / "dev.log").read_text(), re.M)[0]
        output = bash(f"{export}\n{text}", FOLDER / "no_node")
        assert "Added book" in output and "Lent book" in output and '"reader":' in output, output
        dev.send_signal(signal.SIGINT)
        assert dev.wait(30) == 0 and not list(temporary.iterdir()), log.name
        continue
    if "trace" in text:  # these commands must work without a node
        outputs.append(bash(text.replace(" | head -20", ""), FOLDER / "no_node"))
        continue
    if where:
        wait_for_same_head(nodes)
    outputs.append(bash(text, nodes[1 if where else 0].home))
    wait_for_same_head(nodes, 60)
everything = "".join(outputs)
for words in ("2 passed, 0 failed", "1000 random calls", "lend_book version 1: ", "instructions", "Lent book", "A=ARGS",
              "book = {", "nothing was sent", "The program of the action lend_book changes.",
              "library version 2, registered", "in block "):
    assert words in everything, f"{words} is not in\n{everything}"
versions = re.findall(r"UTC, block \d+: (\w+) by .* with (\w+)\n", everything)
assert versions == [("changed", "lend_book"), ("created", "add_book")] and "\n  reader: " in everything, everything
reader = nodes[1].get("/v1/state/books/B1")["reader"]
assert reader in nodes[1].cli("wallet", "show"), reader

# All nodes now execute version 2.  The error message contains the function, the version and the line.
refused = bash("""jotchain submit '{"action":"lend_book","id":"B1"}'""", nodes[2].home, code=1)
assert "somebody reads this book" in refused, refused
lent = re.search(r"lend_book version 2, line (\d+)", refused)
source = (FOLDER / "library.jot").read_text().splitlines()
assert lent and "somebody reads this book" in source[int(lent[1]) - 1], refused
verified = bash("jotchain contract verify lend_book", nodes[2].home)
assert "lend_book version 2" in verified, verified

# A restarted node has the same state, and so has `verify`, which reads only a file.
before = wait_until_idle(nodes)
for node in nodes:
    node.kill(15)
nodes[0].start(port=nodes[0].port)
again = nodes[0].head()
assert (again["head"], again["state_root"]) == (before["head"], before["state_root"])
height = nodes[0].status()["height"]
nodes[0].cli("block", "export", "0", str(height))
assert before["state_root"] in nodes[0].cli("verify", nodes[0].home / "blocks.txt")
