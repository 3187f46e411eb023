"""The register in full.tar.xz of release 0.6.0, which protocol version 3 lets grow no further.

An office has eleven tables on one node of a closed network.  Its two admins have the keys `founder` and `alice`, which
are also wallet.jwe and second.jwe in the data directory.  office_1.jot is the first version.  office_2.jot renames a
column, and adds as many private columns as fit.  office_3.jot has one more, and is refused."""
import json
import pathlib

from harness import Node

SECOND_ADMIN = "--wallet", "second"


def register_with_approval(node: Node, file: str, source: str) -> None:
    """The first admin proposes the source, and the second one approves it."""
    pathlib.Path(file).write_text(source)
    node.cli("contract", "register", file)
    proposal, = json.loads(node.cli("proposals", "--json"))
    node.cli("approve", proposal["id"], *SECOND_ADMIN)
