"""The entries of a form through a kill, the continuous backup and a restore."""
import json
import pathlib
import re
import shutil
import tempfile
import time

import jwt
import pytest

from harness import Node, fetch, read_files, wait_for
from mail_server import HOST, MailServer
from releases.register import wait_until_readable
from restic_keys import set_quick_place
from signin import Wallet, call

# Nothing in this table could refuse a second record of the same entry.
SOURCE = """contract desk version 1;
collection hints { key no: number; text: string(1..100); create by admin; }
form "Tell" = hints ask text;
"""
FOUNDER = Wallet("founder")


@pytest.fixture
def place():
    with tempfile.TemporaryDirectory(prefix="jotchain_test_", dir="/dev/shm") as other_disk:
        yield pathlib.Path(other_disk, "place")


def ask(node, path, body=None):
    status, answer = call(node, path, FOUNDER.log_in(node), body)
    assert status in (200, 202), answer
    return answer


def send(node, text):
    status, page = fetch(f"{node.api}/published/hints/Tell", f"text={text}".encode(),
                         {"Content-Type": "application/x-www-form-urlencoded"})
    assert status == 200, page
    return re.search(r'id="number">([^<]+)', page.decode())[1]


def list_numbers(node):
    return set(ask(node, "/v1/inbox/search", {})["numbers"])


def accept(node, entry):
    now = int(time.time())
    payload = {"aud": node.get("/v1/blocks/0")["id"], "iat": now - 300, "exp": now + 3600,
               "seq": node.get(f"/v1/wallets/{FOUNDER.id}")["next_seq"],
               "actions": [{"action": "create_hint", "record": entry["values"]}]}
    token = jwt.api_jws.encode((json.dumps(payload) + entry["mark"]).encode(), FOUNDER.signer.private, "RS256",
                               {"kid": FOUNDER.id, "typ": "transaction+jwt"})
    answer = call(node, "/v1/tokens", node.api_key(), token)[1]
    return answer.get("detail", answer["status"])


def restart(node, *options):
    node.kill()
    wait_until_readable(node.start("--alone", *options))


def read_inbox_files(node):
    return {file.name: file.read_bytes() for file in node.home.glob("inbox.*.txt")}


def restore_when_sent(node, place, restored):
    seen = set()

    def has_same_inbox():
        if (snapshots := set(place.glob("snapshots/*"))) <= seen:
            return False
        seen.update(snapshots)
        shutil.rmtree(restored.home, ignore_errors=True)
        said = restored.cli("restore", place, "--old-node-is-gone", "--code-file", "recovery_code")
        assert "later entries are lost" in " ".join(said.split())
        return read_inbox_files(restored) == read_inbox_files(node)

    wait_for("the inbox at the destination", has_same_inbox, 60)


def check_daily_mail(node, mail):
    ask(node, "/v1/mail/subscribe", {"address": "bo@example.org", "language": "en"})
    ask(node, "/v1/mail/confirm", {"code": mail.take_code("bo@example.org")})
    text = mail.take("bo@example.org").get_content()
    assert "Inbox: 3" in text and "Zabriskie" not in text


def test_an_entry_lasts_until_it_has_one_record(usual_register, place):
    node, restored, mail = usual_register, Node("restored"), MailServer(tls=None)
    (node.home / "mail.txt").unlink()  # it says that the mail of this day was sent
    pathlib.Path("desk.jot").write_text(SOURCE)
    node.cli("contract", "register", "desk.jot")
    ask(node, "/v1/published", {"collection": "hints", "view": "Tell", "version": 1, "on": True})
    set_quick_place(node, place, "recovery_code")
    node.cli("backups", "run")

    accepted, rejected, waiting = (send(node, f"Zabriskie{n}") for n in range(3))
    restart(node, *mail.options(url=mail.url.replace(HOST, "127.0.0.1")))
    assert list_numbers(node) == {accepted, rejected, waiting}
    assert not [path for path, content in read_files(node.home).items() if b"Zabriskie" in content]
    restore_when_sent(node, place, restored)
    check_daily_mail(node, mail)

    ask(node, "/v1/inbox/reject", {"numbers": [rejected]})
    older_files, entry = read_inbox_files(node), ask(node, f"/v1/inbox/entries/{accepted}")
    restart(node, "--no-mine")
    assert accept(node, entry) == "pending"
    assert "being accepted" in accept(node, entry)
    restart(node, "--no-mine")
    assert "being accepted" in accept(node, entry)
    assert ask(node, "/v1/inbox/reject", {"numbers": [accepted]}) == {"rejected": 0}
    assert list_numbers(node) == {accepted, waiting}
    restart(node)
    wait_for("the deletion", lambda: list_numbers(node) == {waiting})
    restore_when_sent(node, place, restored)
    node.kill()

    # A backup can have the entry, although its blocks or those of the peers have the record.
    for name, content in older_files.items():
        (restored.home / name).write_bytes(content)
    restart(restored, "--only-member")
    assert re.search("no longer in the inbox|being accepted|cannot tell yet", accept(restored, entry))
    wait_for("the deletion", lambda: list_numbers(restored) == {waiting})
    assert restored.get("/v1/records/hints")["total"] == 1
