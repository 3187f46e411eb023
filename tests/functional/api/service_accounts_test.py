"""Service accounts on the usual register: the commands, what the node signs, streams, budgets and restores."""
# Threat: stolen-api-key, account-oversteps
import json
import pathlib
import signal
import subprocess
import urllib.request
from collections.abc import Iterator

import pytest

from harness import ENV, JOTCHAIN, Node, jotchain, read_files, wait_for
from node_fixtures import isolate
from releases.register import CORRECTED, restore, wait_until_readable
from service_accounts import add_account
from signin import Wallet, call
from usual_register import restart, start_usual_register

ACCOUNTS = "/v1/service-accounts"
MEMBER = f"/v1/private/members/{CORRECTED}"


@pytest.fixture(scope="module")
def club(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    with isolate(tmp_path_factory.mktemp("club")):
        node = start_usual_register()
        assert "no service accounts" in node.cli("service-account", "list")
        yield node


def test_one_command_gives_a_key_and_a_request_that_works(club: Node) -> None:
    done = subprocess.run([JOTCHAIN, "service-account", "create", "Report", "--role", "reads_members", "--expires",
                           "2030-01-31", "--home", club.home], env=ENV, capture_output=True, text=True, check=True)
    key = done.stdout.strip()
    assert key not in done.stderr
    assert "members" in subprocess.check_output(["sh", "-c", f"{done.stderr.splitlines()[-1]} -fsS"], text=True,
                                                env=ENV | {"KEY": key})
    assert "[clerk, officer, reads_members, reads_payments" in club.cli("service-account", "create", "All", code=1)
    assert "All" not in club.cli("service-account", "list")
    assert call(club, MEMBER, key)[0] == 200
    assert call(club, "/v1/private/payments", key)[0] == 403
    assert "expires: 2030-01-31 23:59 UTC  last used: 2025-" in club.cli("service-account", "list")
    secret = key.removeprefix("jotkey_").encode()
    assert not any(secret in content for content in read_files(club.home).values())
    assert secret not in pathlib.Path(club.log.name).read_bytes()

    second = club.cli("service-account", "add-key", "Report").strip()
    assert "at most two" in club.cli("service-account", "add-key", "Report", code=1)
    assert "not the id" in club.cli("service-account", "revoke-key", "Report", key, code=2)
    club.cli("roles", "Report (API)", "--give", "reads_payments")
    assert call(club, "/v1/private/payments", second)[0] == 200
    wallet = json.loads(club.cli("service-account", "remove", "Report", "--json"))["removed"]
    assert club.get(f"/v1/wallets/{wallet}")["revoked"]
    assert call(club, MEMBER, second)[0] == 401
    assert "no service account" in club.cli("service-account", "remove", "Report", code=2)


def test_the_node_signs_changes_but_no_sign_off_and_a_statement_says_so(club: Node) -> None:
    payment = {"member": CORRECTED, "paid": "2025-03-01T10:00:00Z", "amount": "4.50"}
    status, record = call(club, "/v1/tables/payments", add_account(club).key, payment)
    assert status == 201 and record["amount"] == "4.50", record
    assert "Shop (API)" in club.cli("history", "payments", record["_key"])
    reviewer = add_account(club, "Checker", ["reviewer"])
    status, refusal = call(club, "/v1/actions/sign_payment_checked", reviewer.key, {"no": record["no"], "revision": 1})
    assert status == 403 and "cannot give a sign-off" in refusal["detail"], refusal
    club.cli("statement", "payments", "-o", "payments.zip")
    report = " ".join(jotchain("verify", "payments.zip", "--network", club.network).split())
    assert "has signed for a service account or a person in 1 of the changes" in report


def test_the_operator_can_only_list_and_revoke(club: Node) -> None:
    manager, operator = Wallet("founder").log_in(club), club.api_key()
    status, account = call(club, ACCOUNTS, manager, {"name": "Draft", "roles": ["clerk"]})
    assert (status, account["roles"]) == (201, ["clerk"])
    path = f"{ACCOUNTS}/{account['wallet']}"
    assert "Draft" in [item["name"] for item in club.get(ACCOUNTS)["accounts"]]
    assert call(club, f"{path}/keys/{account['key_id']}/revoke", operator, {})[1]["keys"] == []
    without_private = Wallet("founder").log_in(club, scope="browser")
    for verb, success in ("keys", 201), ("confirm", 200), ("remove", 200):
        statuses = [call(club, f"{path}/{verb}", bearer, {})[0] for bearer in (operator, without_private, manager)]
        assert statuses == [403, 403, success]


def test_a_stream_ends_with_its_key(club: Node) -> None:
    account = add_account(club, "Listener")
    request = urllib.request.Request(club.api + "/v1/events", headers={"Authorization": f"Bearer {account.key}"})
    with urllib.request.urlopen(request, timeout=300) as stream:
        assert stream.readline()
        club.cli("service-account", "revoke-key", account.name, account.key_id)
        club.cli("submit", "--final", "update_member", f"id={CORRECTED}", "locker=8", "reason=New")
        assert club.status()["head"].encode() not in stream.read()


def test_keys_outlast_a_restart_and_each_has_its_own_budget(club: Node) -> None:
    first = add_account(club, "Busy").key
    second = club.cli("service-account", "add-key", "Busy").strip()
    restart(club, "members", "--api-rate", "1")
    wait_for("the limit", lambda: call(club, "/v1/tables/payments", first, {})[0] == 429)
    assert call(club, MEMBER, second)[0] == 200
    restart(club, "members")


def test_after_a_restore_a_manager_confirms_the_keys(club: Node) -> None:
    account = add_account(club, "Till")
    kept = club.cli("service-account", "add-key", "Till").strip()
    club.cli("backup", "backup")
    club.cli("service-account", "revoke-key", "Till", account.key_id)
    club.kill(signal.SIGTERM)
    node = wait_until_readable(restore(club, "backup").start("--alone", "--only-member"))
    assert [call(node, MEMBER, key)[1]["code"] for key in (account.key, kept)] == ["key_unconfirmed"] * 2
    wait_for("the advice", lambda: "until a manager confirms them" in json.dumps(node.status()))
    assert "service-account confirm" in node.cli("service-account", "list")
    node.cli("service-account", "revoke-key", "Till", account.key_id)
    node.cli("service-account", "confirm", "Till")
    restart(node, "members", "--only-member")
    assert call(node, MEMBER, account.key)[0] == 401
    wait_for("the witness to vote again", lambda: not (node.home / "restored.json").exists())
    payment = {"member": CORRECTED, "paid": "2025-03-02T10:00:00Z", "amount": "1.00"}
    status, record = call(node, "/v1/tables/payments", kept, payment)
    assert status == 201, record

    node.kill(signal.SIGTERM)
    (node.home / "restored.json").touch()  # as after the rollback of a disk
    wait_until_readable(node.start("--alone", "--only-member"))
    assert call(node, MEMBER, kept)[1]["code"] == "key_unconfirmed"

    (node.home / "service_accounts.json").write_text('{"')
    restart(node, "members")
    assert call(node, MEMBER, kept)[1]["state"] == "files"
    assert "cannot read its service accounts" in node.cli("service-account", "create", "New", code=1)
    node.kill()
    wait_until_readable(club.start("--alone"))


def test_an_old_network_is_told_what_it_lacks() -> None:
    node = Node("old").create_network("old", "--protocol-version", 2, key="founder", template="none").start("--alone")
    assert "--protocol-version 3" in node.cli("service-account", "create", "Shop", code=1)
