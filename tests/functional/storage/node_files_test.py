"""Walks the table of a node's files on the usual register.  It changes and ends what the files hold, also on a full
disk, and then restarts the node and restores it."""
# Threat: full-disk
import contextlib
import json
import pathlib
import shutil
import tempfile

import pytest

from file_table import NODE_FILES, find_row, list_files, list_files_without_row
from foreign import npm
from full_disks import keep_full, move_to_small_disk
from harness import Node, cache_passphrase_keys, fetch, read_files, use_private_network, wait_for
from netns.namespaces import isolate_mounts
from receivers import Receiver
from releases.outside import PLAIN_READS, PUBLISHED, SWITCH, open_outside, pay_once
from releases.register import wait_until_readable
from releases.services import Services
from restic_keys import set_quick_place
from service_accounts import add_account
from signin import Wallet, call

npm.install()
isolate_mounts()
use_private_network()  # the provider and the API have the ports of the recording
cache_passphrase_keys()
REPLACED = "on_change", "with_others"


def post(node, path, bearer, body):
    status, answer = call(node, path, bearer, body)
    assert status in (200, 202), answer
    return answer


def log_in(node):
    return Wallet("founder").log_in(node)


# Each of these functions runs in three steps.  It creates something, ends it, and gives a check that it has ended.

def end_api_key(services):
    node, account = services.node, add_account(services.node, "Unused")
    yield
    node.cli("service-account", "revoke-key", account.name, account.key_id)
    yield lambda node: call(node, PLAIN_READS[0], account.key)[0] == 401


def end_view_and_acceptance(services):
    node = services.node
    assert fetch(node.api + PUBLISHED)[0] == 200
    yield
    for is_on in False, True, False:  # more writes than spare files
        post(node, "/v1/published", node.api_key(), SWITCH | {"on": is_on})
    post(node, "/v1/rights/acceptances", log_in(node), {"contract": "club", "version": 3, "accepted": False})
    yield lambda node: (fetch(node.api + PUBLISHED)[0] == 404
                        and not json.loads((node.home / "acceptances.json").read_text())["club"]["accepted"])


def end_session(services):
    node = services.node
    ended, other = log_in(node), log_in(node)
    yield
    post(node, "/v1/logout", ended, {})
    yield lambda checked: ([call(checked, "/v1/status", token)[0] for token in (ended, other)]
                           == [401, 200 if checked is node else 401])


def end_sign_on_session(services):
    person = services.person("newcomer", "clerks").sign_in()
    yield
    assert person.post("end", session=person.session)[0] == 200
    services.person("newcomer", "clerks", name="A new name").sign_in()
    yield lambda _: person.renew()[0] == 401


def end_metrics_token(services):
    token = services.node.cli("metrics-token", "create", "monitor")
    yield
    services.node.cli("metrics-token", "revoke", "monitor")
    yield lambda node: call(node, "/metrics", token)[0] == 401


def end_webhook(services):
    services.node.cli("webhook", "add", "former", Receiver().url)
    yield
    services.node.cli("webhook", "remove", "former")
    yield lambda node: "former" not in node.cli("webhook", "list")


def end_subscription(services):
    node = services.node
    assert "address" in call(node, "/v1/mail", log_in(node))[1]
    yield
    post(node, "/v1/mail/unsubscribe", log_in(node), {})
    yield lambda node: "address" not in call(node, "/v1/mail", log_in(node))[1]


def end_join_request(services):
    node, applicant = services.node, Wallet("frank")
    post(node, "/v1/join-requests", None, applicant.wallet_token(aud=node.network))
    request, = node.get("/v1/join-requests")["join_requests"]
    yield
    post(node, "/v1/join-requests/decline", log_in(node), {"codes": [request["code"]]})
    yield lambda node: not node.get("/v1/join-requests")["join_requests"]


ENDINGS = {"service_accounts.json": end_api_key, "service_accounts.confirmed/": end_api_key,
           "acceptances.json": end_view_and_acceptance, "sessions.json": end_session,
           "sign_on.txt": end_sign_on_session, "sign_on.sessions/": end_sign_on_session,
           "metrics_tokens/": end_metrics_token, "*.webhook": end_webhook, "mail.txt": end_subscription,
           "join_requests.txt": end_join_request}


def test_each_row_with_a_promise_has_a_case():
    assert {row.names for row in NODE_FILES if row.on_full_disk == "spare"
            or row.after_restore in ("ends", "paused", "views_off")} <= ENDINGS.keys()


def change_other_small_files(home):
    """The last of these changes causes an increment."""
    for row in reversed(NODE_FILES):
        if row.copying in REPLACED and row.names not in ENDINGS:
            file = home / row.names.split()[0].replace("*", "sample")
            file.touch(0o600)
            with file.open("a") as opened:
                opened.write("\n")


def read_copied_files(home):
    """Leaves out the logs, and the progress of the webhook, which goes on."""
    return {name: content for path, content in read_files(home).items()
            if (row := find_row(name := str(path.relative_to(home)))).copying in ("daily", "once", *REPLACED)
            and name != "erp.progress" or row.names == "idempotency/"}


def restore_when_sent(node, place):
    restored, seen = Node(f"{node.name}_restored"), set()

    def has_all_files():
        if (snapshots := set(place.glob("snapshots/*"))) <= seen:
            return False
        seen.update(snapshots)
        shutil.rmtree(restored.home, ignore_errors=True)
        said = restored.cli("restore", place, "--old-node-is-gone", "--code-file", "recovery_code")
        assert "webhook confirm" in said and "mail confirm" in said
        return read_copied_files(restored.home) == read_copied_files(node.home)

    wait_for("the small files at the destination", has_all_files)
    absent = {name for name in list_files(restored.home) if find_row(name).after_restore in ("absent", "ends")}
    assert absent == {"lock", "restored.json", "erp.webhook.paused", "mail.txt.paused"}
    return restored


def check_unfinished_commands(node):
    assert "run `jotchain revoke " in node.cli("service-account", "remove", "Unused", code=1)
    assert "The backup is stored, but" in node.cli("backups", "run", code=3)
    (node.home / "backup.run").rename(node.home / "backup.run.new")  # makes one due
    assert "is stored" not in node.cli("backups", "run", "--if-due", code=3)
    assert len(json.loads(node.cli("backups", "list", "--json"))["backups"]) == 2


def check_restored_node(services, place, receiver, key, payment):
    node, stored, sent = services.node, read_files(place), len(receiver.requests)
    wait_for("the pauses", lambda: all(text in node.cli("status", code=1) for text in (
        "Nothing is sent to the backups until `jotchain backups run`", "webhook confirm erp", "mail confirm")))
    assert [(one["paused"], one["height"] > 0) for one in node.status()["webhooks"]] == [(True, True)]
    assert "jotchain_backup_failing 1" in node.cli("metrics")
    post(node, "/v1/mail/subscribe", log_in(node), {"address": "bo@example.org", "language": "en"})

    assert "last used: no use recorded" in node.cli("service-account", "confirm", "Later")
    wait_for("the node to mine", lambda: not (node.home / "restored.json").exists())
    assert pay_once(node, key)[1]["no"] == payment["no"]
    assert pay_once(node, key, "order-2")[1]["no"] == payment["no"] + 1
    assert (read_files(place), len(receiver.requests), services.mail.mails) == (stored, sent, [])

    node.cli("webhook", "confirm", "erp")
    receiver.wait_for(str(payment["no"] + 1))
    node.cli("mail", "confirm")
    services.mail.take_code("bo@example.org")
    node.cli("backups", "run")
    wait_for("the backups", lambda: "problem" not in node.status()["backups"])


@pytest.fixture
def services(tmp_path):
    node, _ = open_outside(tmp_path.name)
    with move_to_small_disk(node.home, 80), Services(node) as started:
        yield started


@pytest.fixture
def place():
    with tempfile.TemporaryDirectory(prefix="jotchain_test_", dir="/dev/shm") as other_disk:
        yield pathlib.Path(other_disk, "place")


def start(services, *options):
    """restic gets its temporary files on the same disk, as on most servers."""
    node = services.node
    node.start(*services.options, "--disk-reserve", 8, *options, environment={"TMPDIR": f"{node.home}/spare"})
    wait_until_readable(node)
    wait_for("single sign-on", lambda: node.status()["sign_on"]["state"] == "ready")


@pytest.mark.parametrize("is_full", [False, True], ids=["with_space", "full"])
def test_changes_and_endings_last(services, place, is_full):
    node, receiver = services.node, Receiver()
    start(services)
    endings = [end(services) for end in dict.fromkeys(ENDINGS.values())]
    for ending in endings:
        next(ending)
    change_other_small_files(node.home)
    set_quick_place(node, place, "recovery_code")
    node.cli("backups", "run")

    node.cli("webhook", "add", "erp", receiver.url)
    key = add_account(node, "Later").key
    payment = pay_once(node, key)[1]
    receiver.wait_for(str(payment["no"]))
    assert not list_files_without_row(node.home)

    with keep_full(node.home) if is_full else contextlib.nullcontext():
        if is_full:
            status, refusal = pay_once(node, key, "order-2")
            assert (status, refusal["code"]) == (503, "low_disk_space")
        checks = {ending.__name__: next(ending) for ending in endings}
        change_other_small_files(node.home)
        assert not [name for name, has_ended in checks.items() if not has_ended(node)]
        restored = restore_when_sent(node, place)
        assert "was restored" not in str(node.status())
        if is_full:
            check_unfinished_commands(node)
        node.kill()
    assert not [name for name in list_files(node.home)
                if find_row(name).secrecy == "secret" and (node.home / name).stat().st_mode & 0o077]

    for services.node, options in (node, []), (restored, ["--only-member"]):
        node.kill()
        start(services, *options)
        assert not [name for name, has_ended in checks.items() if not has_ended(services.node)]
    check_restored_node(services, place, receiver, key, payment)
