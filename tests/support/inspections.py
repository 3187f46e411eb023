"""A register with files, for the tests of the command, the libraries and the web application."""
import json

from harness import TESTS, Node, wait_for
from laboratories import register_contract

CONTRACT = """contract inspections version 1;

collection inspections {
    key id: string(1..20);
    note?: string(1..100);
    photo?: file(200 KB, "image/*");
    report?: private file(5 MB, "application/pdf");
    scans?: [private file(1 MB)](0..3);
    create, update by admin;
}
"""


def register_inspections(node: Node) -> None:
    """Also registers the pictures of tokens.  The wallet of the node becomes a reader."""
    register_contract(node, CONTRACT)
    node.cli("contract", "register", TESTS.parent / "contracts/university/nft_pictures.jot")
    node.cli("submit", json.dumps({"action": "set_roles", "wallet": node.status()["wallet"], "take": [],
                                   "give": ["reads_inspections"]}))

    def reads() -> bool:
        private = node.get("/v1/status", signed_in=True).get("private", {})
        return bool(private.get("is_current")) and "inspections" in private["reads"]
    wait_for("the node to be a reader", reads)


def token(key: str) -> dict:
    metadata = {"artist": "Ada Example", "creation_date": "2027-03-01", "description": "A gradient"}
    return {"action": "generate_nft", "nft": {"id": key, "name": f"Token {key}", "metadata": metadata}}
