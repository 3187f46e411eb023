"""What a release has written still opens: its data directory, backup, wallet, proof, certificate and contracts.

The nodes get the clock of the day on which the files were written, so the pending transaction never expires."""
import json
import os
import re
import signal
import subprocess

from archives import CERTIFICATE_SCRIPT, RELEASES, ROOT, unpack
from harness import ENV, FOLDER, clock_ahead, fetch, jotchain, wait_for
from jotchain import Wallet, verify_proof
from releases.recorded import TEN_YEARS, check_answers, make_node


def start_without_mining(node, facts):
    node.start("--member", mine=False)
    wait_for("the old blocks", lambda: node.status().get("read_model", {}).get("height") == facts["head"]["height"])
    assert node.head() == facts["head"] and node.status()["storage"]["repairs"] == 0
    assert not [event for event in node.events() if event["event"] == "damaged"]
    assert "Zoë O'Neill" in node.cli("state", "students", "S001")


def check_data_directory(files, facts):
    node = make_node(files / "home", facts)
    start_without_mining(node, facts)
    assert node.status()["pending"] == 1
    check_answers(node, facts["answers"])
    assert fetch(f"{node.api}/metrics", headers={"Authorization": f"Bearer {facts['metrics_token']}"})[0] == 200
    node.cli("site", files / "site", "--no-record")
    node.kill(signal.SIGTERM)

    # The only witness mines the pending transaction, and votes with its old votes.json.
    node.start("--alone", port=node.port)
    node.cli("submit", "--final", "lend_book", "id=B1", "phone=123")
    assert "Pending Name" in node.cli("state", "students", "S002")
    node.kill(signal.SIGTERM)


def check_backup(files, facts):
    node = make_node(files / "restored", facts, TEN_YEARS)
    node.cli("restore", files / "backup", "--old-node-is-gone")
    start_without_mining(node, facts)
    node.kill(signal.SIGTERM)


def check_wallet(files):
    wallet = Wallet.open(files / "home/wallet.jwe", ENV["JOTCHAIN_PASSPHRASE"])
    (files / "code").write_text(re.search(r"(\w{4}-){7}\w{4}", (files / "recovery_sheet.txt").read_text())[0])
    (files / "passphrase").write_text("another passphrase")
    jotchain("wallet", "recover", "--home", files / "home", "--code-file", files / "code",
             "--new-passphrase-file", files / "passphrase")
    assert Wallet.open(files / "home/wallet.jwe", "another passphrase").key_id == wallet.key_id


def check_proof_and_certificate(files, facts):
    proof, later = files / "student.proof", clock_ahead(TEN_YEARS)
    assert "Zoë O'Neill" in jotchain("verify", proof, "--network", facts["network"], env=later)
    proven, = verify_proof(proof.read_text().strip(), network=facts["network"])["records"]
    assert proven["value"]["name"] == "Zoë O'Neill"
    verdicts = subprocess.run(["node", CERTIFICATE_SCRIPT, ROOT / "clients/js/src/node.js", "check", files],
                              env=ENV, check=True, stdout=subprocess.PIPE).stdout
    assert json.loads(verdicts) == [["genuine", "Zoë O'Neill"]] * 2, verdicts


def check_contracts(files, facts):
    """`contract verify` compiles a registered source again, and needs the same bytes."""
    for name, payloads in facts["compiled"].items():
        assert json.loads(jotchain("contract", "build", files / name, "--json")) == payloads, name
        assert ", 0 failed" in jotchain("contract", "test", files / name)


assert RELEASES
for release in RELEASES:
    files = unpack(release, FOLDER / release)
    os.chdir(files)
    facts = json.loads((files / "facts.json").read_text())
    check_contracts(files, facts)
    check_proof_and_certificate(files, facts)
    check_data_directory(files, facts)
    check_proof_and_certificate(files, facts)  # with the site that this program has updated
    check_backup(files, facts)
    check_wallet(files)
