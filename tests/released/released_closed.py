"""The closed network that a release has written still opens: the data directories and backups of two organisations,
with their private values, files, vouchers and webhook, and its proofs, statement, certificate and contracts."""
import json
import os
import signal
import subprocess

from archives import CERTIFICATE_SCRIPT, CLOSED_RELEASES, ROOT, unpack
from harness import ENV, FOLDER, clock_ahead, fetch, jotchain, use_private_network, wait_for, wait_until_idle
from jotchain import verify_proof
from receivers import Receiver
from releases.recorded import TEN_YEARS, VOUCHED, WEBHOOK_ADDRESS, check_answers, contains, make_node
from verifypage import verify_in_page

CUSTOMERS = {"alpha": "Zoë O'Neill", "beta": "Customer of Beta"}


def check_records(node, organisation, facts):
    wait_for("the old blocks", lambda: node.status().get("read_model", {}).get("height") == facts["head"]["height"])
    assert node.head() == facts["head"] and node.status()["storage"]["repairs"] == 0 and not node.event("damaged")
    check_answers(node, facts["answers"][organisation])
    shown = node.cli("state", "instruments")
    assert [owner for owner, customer in CUSTOMERS.items() if customer in shown] == [organisation], shown
    assert "Erased Ltd" not in shown and fetch(f"{node.api}/v1/state/instruments/A1")[0] == 401
    assert "CONSISTENT" in node.cli("audit", "checkpoint")
    if organisation == "alpha":
        node.cli("download", "calibrations/C1", "--out", "copy.pdf", "--force")
        subprocess.run(["cmp", "copy.pdf", "report.pdf"], check=True)


def check_proofs(files, facts):
    network, later = ("--network", facts["network"]), clock_ahead(TEN_YEARS)
    assert CUSTOMERS["alpha"] in jotchain("verify", "instrument.proof", *network, *VOUCHED, env=later)
    proven, = verify_proof((files / "instrument.proof").read_text().strip(), network=facts["network"])["records"]
    assert proven["value"]["customer"] == CUSTOMERS["alpha"]
    assert jotchain("verify", "report.pdf", "--proof", "report.proof", *network, env=later).startswith("VERIFIED")
    verdicts = subprocess.run(["node", CERTIFICATE_SCRIPT, ROOT / "clients/js/src/node.js", "check", files],
                              env=ENV, check=True, stdout=subprocess.PIPE).stdout
    assert [verdict for verdict, _ in json.loads(verdicts)] == ["genuine"] * 2, verdicts


def check_statement(files, facts):
    verify = "verify", "statement.zip", "--network", facts["network"], "--json"
    printed = jotchain(*verify, *VOUCHED, env=clock_ahead(TEN_YEARS))
    assert contains(json.loads(printed), facts["report"]), printed
    shown = verify_in_page(files / "statement.zip", facts["network"], authority=files / "root.pem")
    assert shown["collections"] == json.loads(jotchain(*verify, "--authority-cert=root.pem"))["collections"], shown


def check_data_directories(files, facts):
    alpha, beta = (make_node(files / name, facts).start("--member", "--alone", mine=False) for name in CUSTOMERS)
    for node in alpha, beta:
        check_records(node, node.home.name, facts)
    for contract in "calibration", "membership", "notary":
        beta.cli("contract", "verify", contract)
    notices = " ".join(beta.get("/v1/network").get("contract_notices", []))
    if files.name == "54274d0":
        assert "Version 1 of the contract calibration has known faults" in notices and "ref(owner)" in notices, notices
    elif files.name == "62f6275":
        assert "calibration has known faults" in notices and "an earlier author can sign" in notices, notices
        assert "membership has known faults. The view" in notices and "notary" not in notices, notices
    elif files.name in ("80572ac", "347afac"):
        assert "has known faults" not in notices, notices
    else:
        assert notices.count("has known faults") == 1 and "membership has known faults. The view" in notices, notices
    alpha.cli("site", "site", "--no-record")
    alpha.cli("proof", "renew", "instrument.proof", "--vouchers", "--out", "renewed.proof")
    jotchain("verify", "renewed.proof", "--network", facts["network"], *VOUCHED)
    alpha.kill(signal.SIGTERM)

    # Both go on writing, and the webhook continues behind the changes that it has delivered.
    alpha.start("--alone", "--peer", f"127.0.0.1:{beta.port}")
    for node, key in (alpha, "A1"), (beta, "B1"):
        node.cli("submit", "--final", "update_instrument", f"id={key}", "location=Hall 3")
        assert CUSTOMERS[node.home.name] in node.cli("state", "instruments", key)
    wait_until_idle([alpha, beta])
    receiver.wait_for("B1")
    assert receiver.keys() == ["A1", "B1"], receiver.keys()
    for node in alpha, beta:
        node.kill(signal.SIGTERM)


def check_backups(files, facts):
    backup_format = 2 if files.name in ("54274d0", "62f6275") else 4
    for name in CUSTOMERS:
        assert json.loads((files / f"{name}_backup/manifest.json").read_text())["format"] == backup_format
        node = make_node(files / f"{name}_restored", facts, TEN_YEARS)
        node.cli("restore", f"{name}_backup", "--old-node-is-gone")
        check_records(node.start("--member", "--alone", mine=False), name, facts)
        node.kill(signal.SIGTERM)


use_private_network()
receiver = Receiver(WEBHOOK_ADDRESS)
assert CLOSED_RELEASES
for release in CLOSED_RELEASES:
    files = unpack(release, FOLDER / release, "closed")
    os.chdir(files)
    facts = json.loads((files / "facts.json").read_text())
    receiver.accepted.clear()
    check_proofs(files, facts)
    if release != "54274d0":
        check_statement(files, facts)
    check_data_directories(files, facts)
    check_proofs(files, facts)  # with the site that this program has updated
    check_backups(files, facts)
    for source in files.glob("contracts/*/*.jot"):
        assert ", 0 failed" in jotchain("contract", "test", source)
