"""The usual register with two further witnesses, one of which has been off for two minutes.

The script serves a browser as usual_register.py does."""
import pathlib

from harness import FOLDER, Node, wait_for, wait_until_idle
from usual_register import restart, serve_browser, start_usual_register


def add_witness(first: Node, name: str) -> Node:
    node = Node(name)
    node.env = first.env
    node.cli("wallet", "new", "--name", name)
    token = pathlib.Path(f"{name}.token")
    token.write_text(node.cli("wallet", "token", "--network", first.network))
    voters = first.status()["finality"]["voters"]
    first.cli("admit", token, "--role", "miner,witness")
    node.start(link=first.get("/v1/network")["magnet"])
    wait_for(f"{name} to vote", lambda: first.status()["finality"]["voters"] > voters)
    return node


if __name__ == "__main__":
    started = start_usual_register()
    skipped = FOLDER / "skipped_seconds"
    started.env = {**started.env, "SKIPPED_SECONDS": str(skipped)}
    restart(started, "members")
    valley, hill = add_witness(started, "Valley"), add_witness(started, "Hill")
    wait_until_idle([started, valley, hill])
    wait_for("all connections", lambda: started.get("/v1/sites").get("may_fail") == 1)
    hill.kill()
    wait_for("the absence", lambda: any(site["presence"] == "absent" for site in started.get("/v1/sites")["sites"]))
    skipped.write_bytes(bytes(120))
    serve_browser(started, started.home / "wallet.jwe", "members")
