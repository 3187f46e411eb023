"""The usual register with a published view that has grown beyond its limit by one record.

The script serves a browser as usual_register.py does."""
import pathlib

from harness import TESTS, Node, wait_for
from signin import call
from usual_register import serve_browser, start_usual_register

BOARD_PATH = "/published/notices/Board"
BOARD_SWITCH = {"collection": "notices", "view": "Board", "version": 1, "on": True}


def outgrow_view(node: Node) -> None:
    """Returns when the node has found that out, without a visitor."""
    node.cli("contract", "register", TESTS / "contracts/wide_view.jot")
    node.cli("organisation", "grant", "club", "--give", "reads_notices")
    node.cli("roles", node.status()["member"], "--give", "reads_notices")
    pathlib.Path("notices.csv").write_text("id,body\n" + "".join(f"{row},{'x' * 11_000}\n" for row in range(48)))
    node.cli("import", "notices.csv", "--action", "notices", "--yes")
    assert call(node, "/v1/published", node.api_key(), BOARD_SWITCH)[0] == 200
    wait_for("the advice", lambda: BOARD_PATH in str(node.status()["advice"]))


if __name__ == "__main__":
    started = start_usual_register()
    outgrow_view(started)
    serve_browser(started, started.home / "wallet.jwe", "members")
