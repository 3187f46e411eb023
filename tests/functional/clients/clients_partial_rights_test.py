"""A manager sees and accepts reading rights with commands.  A cashier who reads a part of a record sends all of it
back through both libraries, and changes only the fee."""
import json

from browser.office import ANNA, WEN
from harness import CLIENTS, ENV, jotchain
from jotchain import RefusedError
from laboratories import register_contract, sign_in
from libraries import fails, run
from samples import CONTRACT, sample, start_samples

RIGHTS = """fee?: private(owner) int;
    town?: private(owner) string(1..40);
    update fee by cashier;
    read fee, town by trainee if name == "Serum";
    create by clerk;"""
KEYS = ["P1", "P2", "J1", "J2"]


def test_a_cashier_changes_only_the_fee() -> None:
    node = start_samples()
    register_contract(node, CONTRACT.replace("version 1", "version 2").replace("create by clerk;", RIGHTS))
    anna = sign_in(node, ANNA)
    anna.submit_and_follow({"action": "organisation.grant", "organisation": "alpha", "give": ["cashier", "trainee"],
                            "take": []})
    anna.submit_and_follow(
        {"action": "staff.add", "roles": ["cashier"],
         "token": WEN.registration_request(WEN.name, node.network, organisation="alpha")},
        *(sample(key, town="Kiel", name="Serum" if key.endswith("1") else "Plasma") for key in KEYS))
    before = [anna.record("samples", key) for key in KEYS]
    cashier = sign_in(node, WEN)

    def send_back(record: dict[str, object], **changes: object) -> None:
        members = {name: value for name, value in record.items() if name in {"id", "name", "donor", "fee", "town"}}
        cashier.submit_and_follow({"action": "update_sample", "record": members | changes,
                                   "revision": record["revision"]})

    send_back(cashier.record("samples", "P2"), fee=1)  # without any reading right
    node.cli("roles", WEN.id, "--give", "trainee")

    assert "no longer open" in node.cli("rights", "accept", "samples", "--withdraw")
    assert "wait for a manager" in node.cli("rights", "show")
    refusal = jotchain("rights", "accept", "samples", "--yes", "--home", WEN.home, "--node", node.api, code=1)
    assert 'The role trainee reads fee, town in samples if name == "Serum".' in refusal
    assert "manager" in refusal
    node.cli("rights", "accept", "samples", "--yes")
    shown = node.cli("rights", "show", WEN.name)
    assert '  reads fee, town if name == "Serum"\n  changes fee\n' in shown and "are accepted" in shown, shown

    for key in "P1", "P2":
        send_back(cashier.record("samples", key, private=True), fee=7)
    seen = cashier.record("samples", "P1", private=True)
    assert seen["town"] == "Kiel" and seen["donor"] == before[0]["donor"], seen
    error = fails(RefusedError, lambda: send_back(seen, town="Bonn"))
    assert "changing town needs the role clerk. The admins give roles" in str(error), error

    run("node", CLIENTS / "js/test/partial_rights.js",
        json.dumps({"url": node.api, "passphrase": ENV["JOTCHAIN_PASSPHRASE"], "file": f"{WEN.home}/wallet.jwe"}))
    for key, old in zip(KEYS, before, strict=True):
        stored, plain = anna.record("samples", key), anna.record("samples", key, private=True)
        assert (stored["donor"], stored["town"]) == (old["donor"], old["town"]), key
        assert (plain["donor"], plain["town"], plain["fee"]) == (f"Donor of {key}", "Kiel", 7), plain
