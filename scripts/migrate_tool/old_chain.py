# SPDX-License-Identifier: Apache-2.0
"""Validates blocks and proofs of format 0.  Writes nothing."""
import fcntl
import hashlib
import importlib
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from . import MigrationError, Records

# These modules have no type annotations.
blocks, chains, encoding, forks, proofs, state, tokens = (
    importlib.import_module(f".format_0.{name}", __package__)
    for name in ("blocks", "chain", "encoding", "forks", "proofs", "state", "tokens"))

LOG_HEADER = re.compile(r"# ([0-9]{1,9}) ([0-9]{1,9}) ([0-9a-f]{64})\n")  # lines, bytes and hash of a block
GENESIS_FILE = "registration_blocks.txt"
PIN_FILE = "chosen.json"
USE_ANOTHER_COPY = "Use the data directory of another node."


class OldChain:
    """The blocks of the best chain, and the records after them."""

    def __init__(self, head: Any) -> None:
        self.links: list[Any] = []
        link = head
        while link:
            self.links.append(link)
            link = link.parent
        self.links.reverse()
        self.network: str = head.network
        self.definition: dict[str, Any] = self.links[0].block.token.payload["network"]
        self.summary = {"network": head.network, "height": head.height, "head": head.id,
                        "state_root": head.state.roots()[0]}
        self.protocol = _read_records(head.state.law)
        self.records = _read_records(head.state.others)

    def text(self) -> bytes:
        return b"".join(link.block.text for link in self.links)

    def find_source(self, function: dict[str, Any]) -> str | None:
        """Returns the source in the token that has registered this version of a function."""
        for entry in self.links[function["height"]].block.entries:
            for action in tokens.open_entry(entry).payload.get("actions", ()):
                token = action["token"] if action["action"] == "register_function" else ""
                if encoding.sha256_hex(token) == function["token"]:
                    source: str | None = tokens.open_token(token, ("function+jwt",)).payload.get("source")
                    return source
        return None

    def check_proof(self, path: Path) -> dict[str, Any]:
        """Returns what the proof shows, if its block is in this chain."""
        try:
            payload, _ = proofs.judge_proof(_read_text(path).strip())
        except encoding.Broken as broken:
            raise MigrationError(f"{path} is not a valid proof of format 0 ({_describe(broken)}).") from None
        block = blocks.open_block_token(payload["block"])
        height = block.payload["height"]
        if payload["network"] != self.network or height >= len(self.links) or self.links[height].id != block.id:
            raise MigrationError(f"The block of {path} is not one of these blocks.")
        return {"height": height} | {name: payload[name] for name in proofs.FACTS if name in payload}


def _read_text(path: Path) -> str:
    return path.read_bytes().decode("latin-1")  # the rules refuse what is not ASCII


def _describe(broken: Any) -> str:
    places = [f"{name} {getattr(broken, name)}" for name in ("height", "entry") if hasattr(broken, name)]
    return ", ".join([f"rule {broken.rule}", *places, *filter(None, [broken.place])])


def _read_records(tree: Any) -> Records:
    records: Records = {}
    for leaf in state.leaves(tree):
        records.setdefault(leaf.collection, {})[leaf.key] = leaf.value
    return records


def _read_log(path: Path) -> Iterator[str]:
    """Yields the blocks.  A crash can cut the last record short, and no other node has seen that block."""
    text, at = _read_text(path), 0
    while header := LOG_HEADER.match(text, at):
        lines = text[header.end():header.end() + int(header[2])]
        if hashlib.sha256(lines.encode("latin-1")).hexdigest() != header[3]:
            break
        at = header.end() + len(lines)
        yield lines
    is_cut_short = header.end() + int(header[2]) > len(text) if header else "\n" not in text[at:]
    if not is_cut_short or "\n# " in text[at:]:
        raise MigrationError(f"{path} is damaged at byte {at}, so records could be missing. {USE_ANOTHER_COPY}")


def _add_blocks(chain: Any, path: Path) -> None:
    try:
        for text in _read_log(path) if path.name == "blocks.log" else [_read_text(path)]:
            lines = blocks.Lines(text)
            while lines.more():
                block = blocks.read_block(lines)
                if block.id not in chain.links:
                    chain.add(block)
    except encoding.Broken as broken:
        raise MigrationError(f"{path} does not contain valid blocks of format 0 ({_describe(broken)}). If it is "
                             "damaged, use the files of another node.") from None
    if chain.last is None:
        raise MigrationError(f"{path} is empty. {USE_ANOTHER_COPY}")


def _keep_descendants(chain: Any, first: Any) -> None:
    """Leaves `first` and the blocks that build on it.  In `chain.links`, each parent comes before its children."""
    kept = {first.id: first}
    for link in chain.links.values():
        if link.block.prev_hash in kept:
            kept[link.id] = link
    chain.links = kept


def _choose_head(chain: Any, pin_file: Path) -> Any:
    """Chooses among the branches as the old node did."""
    lowest = 0
    try:
        pin = json.loads(pin_file.read_text()) if pin_file.exists() else None
        if pin and pin["network"] == chain.last.network:
            _keep_descendants(chain, chain.links[pin["id"]])
            lowest = pin["height"]
    except (KeyError, TypeError, ValueError):
        raise MigrationError(f"The node does not have the block that {pin_file} names. {USE_ANOTHER_COPY}") from None
    # The choice takes quadratic time, so it sees only the blocks from the last final one on.
    newest = max(chain.links.values(), key=lambda link: int(link.finality()["final"]))
    _keep_descendants(chain, newest.ancestor(max(lowest, newest.finality()["final"])))
    chain.last = newest
    return forks.choose(chain)[0]


def _refuse_running_node(home: Path) -> None:
    try:
        with open(home / "lock", "rb") as lock:
            fcntl.flock(lock, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except FileNotFoundError:
        pass
    except BlockingIOError:
        raise MigrationError(f"A node is running in {home}. Stop it first.") from None


def read_old_chain(path: Path) -> OldChain:
    """Validates and executes all blocks of a data directory, or of a file that begins with block 0."""
    if not path.is_dir():
        chain = chains.Chain()
        _add_blocks(chain, path)
        return OldChain(chain.last)
    _refuse_running_node(path)
    chain = chains.Chain(branches=True)
    segments = sorted(path.glob("segments/blocks-*.txt"))
    if not segments and not (path / GENESIS_FILE).exists():
        raise MigrationError(f"{path} has no {GENESIS_FILE}. If it was deleted, copy it from another node.")
    for file in path / GENESIS_FILE, *segments, path / "blocks.log":
        if file.exists():
            _add_blocks(chain, file)
    return OldChain(_choose_head(chain, path / PIN_FILE))
