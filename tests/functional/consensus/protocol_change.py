"""At the announced height of a protocol change, nodes that do not support the new version stop and say why.  They go
on after their upgrade.  The old program then leaves their files untouched.

The new program is this one with a higher kHighestProtocolVersion: the test compiles that file and links again."""
import pathlib
import re
import shlex
import signal
import subprocess
import time

import harness
from harness import FOLDER, TESTS, Node, wait_for, wait_for_same_head
from compose import ChainBuilder
from homes import FOUNDER, hash_home, write_blocks

OLD = pathlib.Path(harness.JOTCHAIN).resolve()
NOTICE_BLOCKS = 64
LAST = 2 + NOTICE_BLOCKS  # the last block of version 4
ACTION = f'{{"action":"set_roles","wallet":"{FOUNDER.kid}","give":["registrar"],"take":[]}}'


def link_next_version():
    source, count = re.subn(r"(kHighestProtocolVersion = \d+);", r"\1 + 1;",
                            (TESTS.parent / "src/protocol/ledger/protocol_version.cpp").read_text())
    assert count == 1
    (FOLDER / "next.cpp").write_text(source)
    objects, lines = re.search(r"^build jotchain: \S+ ([^|\n]*).*\n((?:  .*\n)+)",
                               (OLD.parent / "build.ninja").read_text(), re.M).groups()
    flags = {name: shlex.split(value) for name, value in re.findall(r"(\w+) = (.*)", lines)}
    settings = max(OLD.parent.glob("CMakeFiles/*/CMakeCXXCompiler.cmake")).read_text()
    compiler = " ".join(re.findall(r'^set[(]CMAKE_CXX_COMPILER(?:_ARG1)? "(.*)"', settings, re.M)).split()
    include_roots = [f"-I{TESTS.parent}/src/{layer}" for layer in ("foundation", "protocol")]
    subprocess.run([*compiler, "-std=c++23", *include_roots, *flags.get("FLAGS", []),
                    *flags.get("LINK_FLAGS", []), FOLDER / "next.cpp", *objects.split(), *flags["LINK_LIBRARIES"],
                    f"-Wl,-rpath,{OLD.parent}/lib,--dependency-file={FOLDER}/next.d", "-o", FOLDER / "next"],
                   cwd=OLD.parent, check=True)
    return FOLDER / "next"


def build_chain():
    """Block 3 announces version 5.  The chain ends a few blocks before it applies."""
    chain = ChainBuilder(FOUNDER, iat=int(time.time()) - 400, protocol_version=4, interval_seconds=1,
                         segment_blocks_max=10)
    change = {"action": "set_params", "after": NOTICE_BLOCKS, "changes": {"protocol_version": 5}}
    for parent in range(LAST - 3):
        votes = [chain.vote(FOUNDER, parent)] if parent and parent % 4 == 0 else []
        chain.add(*votes, *([chain.transaction(FOUNDER, change)] if parent == 2 else []), gap=5)
    return chain


def upgrade(node, *arguments, **options):
    node.kill(signal.SIGTERM)
    harness.JOTCHAIN = NEW
    node.start(*arguments, port=node.port, **options)
    harness.JOTCHAIN = OLD


def warnings_of(node):
    return " ".join(event["text"] for event in node.events() if event["event"] == "upgrade_needed")


def check_stopped(node):
    why = f"has stopped at block {LAST}: the network uses protocol version 5"
    wait_for(f"{node.name} to log why it has stopped", lambda: why in warnings_of(node))
    status = node.status()
    assert (status["height"], status["mining"]) == (LAST, False), status
    assert why in " ".join(node.cli("status", code=1).split())
    assert "install a newer version" in miner.cli("submit", ACTION, "--node", node.api, code=1)


NEW, chain = link_next_version(), build_chain()
miner, reader = Node("miner"), Node("reader")
miner.cli("wallet", "import", TESTS / "keys/founder.pem")
write_blocks(reader, chain).start(mine=False)
notice = f"Install a newer version of jotchain before block {LAST + 1}."
assert any(notice in advice for advice in reader.status()["advice"]), reader.status()
wait_for("the notice in the log", lambda: notice in warnings_of(reader))

write_blocks(miner, chain).start("--vote-without-history", "--peer", f"127.0.0.1:{reader.port}")
for node in miner, reader:
    check_stopped(node)

# The miner can reach the last block before its first vote, and then still has no history.
upgrade(miner, "--vote-without-history", "--peer", f"127.0.0.1:{reader.port}")
assert "final after" in miner.cli("submit", "--final", ACTION)
assert miner.get("/v1/network")["protocol_version"] == 5
wait_for("the reader to hear of the new blocks", lambda: reader.status()["best_peer_height"] > LAST or
         reader.status().get("last_refusal"))
check_stopped(reader)
assert not any(event["event"] == "disconnected" for node in (miner, reader) for event in node.events())

upgrade(reader, "--peer", f"127.0.0.1:{miner.port}", mine=False)
assert wait_for_same_head([miner, reader])["height"] > LAST
wait_for("the reader to have no problem", lambda: not reader.status()["advice"])

reader.kill()
before = hash_home(reader)
assert f"A newer version of jotchain has written {reader.home}/protocol_version" in reader.cli("node", code=1)
assert hash_home(reader) == before
