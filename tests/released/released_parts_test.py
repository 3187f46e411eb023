"""The closed networks of release 0.6.0 switch to protocol version 4.  Their registers then grow, and the programs and
verifiers of that release keep working or refuse."""
import json
import os
import pathlib
import subprocess
import sys

import pytest

from archives import CERTIFICATE_SCRIPT, ROOT, unpack
from harness import ENV, FOLDER, Node, jotchain, use_private_network, wait_for, wait_until_idle
from libraries import run
from releases.full import SECOND_ADMIN, register_with_approval
from releases.packages import extract_old_sources
from releases.recorded import ask, contains, make_node
from releases.register import ERASED_NAME, open_register, wait_until_readable
from verifypage import verify_in_page

RELEASE = "300bb13"
OLD_PYTHON = """
import os, sys
from jotchain import Client, Wallet
client = Client(sys.argv[1])
client.sign_in(Wallet.open(sys.argv[2], os.environ["JOTCHAIN_PASSPHRASE"]))
client.update("instruments", "A1", {"location": "Hall 9"})
print(client.record("instruments", "A1", private=True)["customer"])
"""
use_private_network()  # the recorded node has a webhook


@pytest.fixture(scope="module")
def old() -> pathlib.Path:
    return extract_old_sources(RELEASE, FOLDER / "old", "clients", "web/verify.html")


def switch(node: Node, *second_admin: object) -> None:
    node.cli("network", "params", "--protocol-version", 4, "--yes")
    proposal, = json.loads(node.cli("proposals", "--json"))
    node.cli("approve", proposal["id"], "--yes", *second_admin)
    wait_for("the switch", lambda: node.get("/v1/network")["protocol_version"] == 4, 240)


def verify_statement(node: Node, old: pathlib.Path, *tables: str) -> dict[str, dict[str, object]]:
    """Returns the findings, in which the command and the pages of both releases agree."""
    node.cli("statement", *tables, "--disclose-all", "--out", "spanning.zip")
    found = json.loads(node.cli("verify", "spanning.zip", "--json"))["collections"]
    for sources in ROOT, old:
        assert verify_in_page(pathlib.Path("spanning.zip").resolve(), node.network, sources)["collections"] == found
    return found


def check_certificate(node: Node, sources: pathlib.Path) -> list[str]:
    verdicts = subprocess.run(["node", CERTIFICATE_SCRIPT, sources / "clients/js/src/node.js", "check", "."],
                              env=ENV | node.env, check=True, stdout=subprocess.PIPE).stdout
    return [verdict for verdict, _ in json.loads(verdicts)]


def test_two_organisations_switch_while_one_node_is_off(old: pathlib.Path) -> None:
    files = unpack(RELEASE, FOLDER / "closed", "closed")
    os.chdir(files)
    facts = json.loads((files / "facts.json").read_text())
    alpha, beta = (make_node(files / name, facts) for name in ("alpha", "beta"))
    wait_until_readable(alpha.start("--alone"), "instruments")
    alpha.cli("roles", "Ben", "--give", "admin")
    (alpha.home / "ben.jwe").write_bytes((beta.home / "wallet.jwe").read_bytes())
    switch(alpha, "--wallet", "ben")

    source = alpha.get("/v1/contracts/calibration")
    text = source["source"].replace(f"version {source['version']};", f"version {source['version'] + 1};", 1)
    pathlib.Path("next.jot").write_text(text.replace("location: ", "place?: string(1..9);\n    location: ", 1))
    alpha.cli("contract", "register", "next.jot")
    proposal, = json.loads(alpha.cli("proposals", "--json"))
    alpha.cli("approve", proposal["id"], "--wallet", "ben")
    assert "parts" in alpha.get("/v1/state/epochs/contract.calibration")

    assert run(sys.executable, "-c", OLD_PYTHON, alpha.api, alpha.home / "wallet.jwe",
               **alpha.env | {"PYTHONPATH": str(old / "clients/python")}).strip() == "Zoë O'Neill"
    beta.start("--member", "--peer", f"127.0.0.1:{alpha.port}", mine=False)
    wait_until_idle([alpha, beta])
    beta.cli("submit", "--final", "update_instrument", "id=B1", "place=Cellar")
    beta.cli("contract", "verify", "calibration")
    assert verify_statement(alpha, old, "instruments")["instruments"]["rows"]["A1"]["location"] == "Hall 9"

    assert check_certificate(alpha, ROOT) == check_certificate(alpha, old) == ["genuine"] * 2
    alpha.cli("site", "new_site", "--no-record")
    pathlib.Path("site").rename("old_site")
    pathlib.Path("new_site").rename("site")
    assert check_certificate(alpha, ROOT) == ["genuine"] * 2
    assert "genuine" not in check_certificate(alpha, old)


def test_the_full_register_grows(old: pathlib.Path) -> None:
    node, facts = open_register(RELEASE, "full", FOLDER / "full")
    wait_until_readable(node.start("--alone"), "clients")
    assert "--protocol-version 4" in node.cli("contract", "register", "office_3.jot", code=1)
    switch(node, *SECOND_ADMIN)
    node.cli("submit", "--final", "update_client", "id=K1", "phone=1", "reason=Works unchanged")

    source = pathlib.Path("office_3.jot").read_text()
    register_with_approval(node, "grown.jot", source)
    renamed = source.replace("version 3;", "version 4;").replace(
        "remark?: private string(1..500) was note", "memo?: private string(1..500) was remark, note")
    register_with_approval(node, "renamed.jot", renamed + "".join(
        f"collection extra{n}s {{ key id: int; client: ref clients; fee?: private int; create, update, erase; }}\n"
        for n in range(12)))
    node.cli("submit", "--final", "create_extra11", "id=1", "client=K1")
    node.cli("contract", "verify", "office")
    assert contains(ask(node, ("state", "clients", "K1")), {"memo": "Second note", "phone": "1"})
    assert "First note 1" in node.cli("history", "clients", "K1")
    assert ERASED_NAME not in node.cli("history", "clients", "K2")

    network = "--network", facts["network"]
    assert "Zoë's clients" in jotchain("verify", "client.proof", *network)
    assert contains(json.loads(jotchain("verify", "statement.zip", *network, "--json")), facts["report"])
    rows = verify_statement(node, old, "cases", "clients")["clients"]["rows"]
    assert rows["K1"]["memo"] == [{"disclosed": "Second note"}] and "remark" not in rows["K1"]
