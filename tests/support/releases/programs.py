"""Lets a test run the program of an earlier release beside the new one."""
import harness
from releases.packages import build_old_package, run

harness.check_answer = lambda *_: None  # each version has its own OpenAPI document
NEW = harness.JOTCHAIN


def unpack_program(release):
    """The program comes from its package, and nothing is installed."""
    run("dpkg-deb", "--extract", build_old_package(release), harness.FOLDER / f"package_{release}")
    return str(harness.FOLDER / f"package_{release}/usr/bin/jotchain")


def using(program, node):
    """Makes the next calls of the harness run this program."""
    harness.JOTCHAIN = program
    return node


class Desk(harness.Node):
    """Runs commands with a copy of a node's wallet, and reaches the node by its URL.  Earlier programs refuse the data
    directory of a new node."""

    def __init__(self, node: harness.Node) -> None:
        super().__init__(f"{node.name}_desk")
        self.with_wallet_of(node)
        self.api, self.api_key = node.api, node.api_key

    def cli(self, *arguments: object, code: int = 0) -> str:
        return super().cli(*arguments, "--node", self.api, code=code)
