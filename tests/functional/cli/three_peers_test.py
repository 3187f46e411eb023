"""Runs the commands of docs/THREE_PEERS.md as they are, with each peer in its own terminal."""
import json
import pathlib
import re
import shutil
import subprocess
from collections.abc import Iterator

import pytest

from harness import ENV, FOLDER, JOTCHAIN, TESTS, Node, use_private_network, wait_for_peers, wait_until_idle
from node_fixtures import isolate
from terminals import NodeTerminal

PAGE = (TESTS.parent / "docs/THREE_PEERS.md").read_text()
EXAMPLES = TESTS.parent / "examples"
SHELL_ENV = ENV | {"PATH": f"{pathlib.Path(JOTCHAIN).resolve().parent}:{ENV['PATH']}"}


def find_blocks(language: str) -> list[str]:
    return re.findall(rf"^```{language}\n(.*?)^```$", PAGE, re.DOTALL | re.MULTILINE)


def run_shell(commands: str, code: int = 0) -> str:
    result = subprocess.run(["bash", "-c", commands], cwd=FOLDER, env=SHELL_ENV, stdin=subprocess.DEVNULL,
                            capture_output=True, text=True, timeout=300, check=False)
    assert result.returncode == code, result
    return result.stdout + result.stderr


class Tutorial:
    """The peers and their terminals, and the output of each other block of commands."""

    def __init__(self) -> None:
        self.peers, self.terminals, self.outputs = [], [], {}

    def run(self, block: str) -> None:
        if started := re.match(r"jotchain (?:node|join) --home (\w+)", block):
            self.terminals.append(NodeTerminal(started[1], ["bash", "-c", f"exec {block}"], SHELL_ENV, FOLDER))
            peer = Node(started[1])
            peer.api = (peer.home / "api.url").read_text().strip()
            self.peers.append(peer)
            return
        if self.peers:  # a reader is slower than the network
            wait_for_peers(*self.peers)
            wait_until_idle(self.peers)
        self.outputs[block] = run_shell(block)

    def find_output(self, word: str) -> str:
        return next(output for commands, output in self.outputs.items() if word in commands)


@pytest.fixture(scope="module")
def tutorial() -> Iterator[Tutorial]:
    """The cases share one run of the page, so none of them may write to its ledger."""
    if shutil.which("ip"):
        use_private_network()
    shutil.copytree(EXAMPLES, FOLDER / "examples")
    tutorial = Tutorial()
    with isolate(FOLDER):
        try:
            for block in find_blocks("bash"):
                tutorial.run(block)
            yield tutorial
        finally:
            for terminal in tutorial.terminals:
                terminal.close()


def test_the_tenth_command_completes_the_use_cases() -> None:
    assert "".join(find_blocks("bash")).splitlines()[9].endswith("examples/nft.json")


def test_all_peers_have_the_records(tutorial) -> None:
    assert len(tutorial.peers) == 3
    for peer in tutorial.peers:
        assert peer.get("/v1/state/students/S001")["department"] == "Computer Science"
        assert peer.get("/v1/state/courses/C001")["name"] == "Blockchain Basics"
        assert peer.get("/v1/state/proposals/P001")["votes"] == 1
        assert peer.get("/v1/state/nfts/NFT001")["holder"] == tutorial.peers[2].status()["wallet"]
        assert peer.get("/v1/state/scores/red") == 3
    assert "John Doe" in tutorial.find_output("jotchain state")


def test_all_terminals_show_the_events_without_the_private_name(tutorial) -> None:
    for terminal in tutorial.terminals:
        for line in "".join(find_blocks("text")).splitlines():
            terminal.wait_for_text(line)
        assert not re.search("John Doe|cannot mine|error:", terminal.text()), terminal.text()
    assert any("Generated Block with Nonce" in terminal.text() for terminal in tutorial.terminals)


def test_all_peers_are_healthy(tutorial) -> None:
    for peer in tutorial.peers:
        peer.cli("status")


def test_the_page_quotes_its_files(tutorial) -> None:
    assert json.loads(find_blocks("json")[0]) == json.loads((EXAMPLES / "university.json").read_text())[0]
    assert find_blocks("jot")[0] in (EXAMPLES / "points.jot").read_text()
    assert "Hello, world!" in tutorial.find_output("oisc run")


def test_aria2_gets_all_final_blocks_with_the_printed_command(tutorial) -> None:
    exported = tutorial.find_output("block export")
    in_page = next(commands for commands in tutorial.outputs if commands.startswith("aria2c"))
    assert run_shell(f"echo {exported.splitlines()[-1]}") == run_shell(f"echo {in_page}")
    assert f"blocks 0 to {tutorial.peers[0].status()['finality']['final']['height']} " in exported
    (FOLDER / "blocks.txt").write_text("an earlier download")
    run_shell(in_page)
    assert (FOLDER / "blocks.txt").read_bytes() == (tutorial.peers[0].home / "blocks.txt").read_bytes()
    assert tutorial.find_output("jotchain verify").startswith("VERIFIED")


def test_pyjwt_accepts_only_the_true_block(tutorial) -> None:
    assert f"network {tutorial.peers[0].get('/v1/network')['id']}" in tutorial.find_output("check_block.py")
    first, second = (line.rpartition(".") for line in (FOLDER / "blocks.txt").read_text().splitlines()[:2])
    (FOLDER / "changed.txt").write_text(f"{first[0]}.{second[2]}\n")
    assert "InvalidSignature" in run_shell("/usr/bin/python3 examples/check_block.py changed.txt", code=1)
