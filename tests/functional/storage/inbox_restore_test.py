"""The entries of a form through a kill, the continuous backup and a restore."""
import pathlib
import re
import shutil
import tempfile

import pytest

from harness import Node, read_files, wait_for
from inbox import SOURCE, SWITCH, accept, ask, download_file, list_numbers, send, send_with_file
from mail_server import HOST, MailServer
from releases.register import wait_until_readable
from restic_keys import set_quick_place


@pytest.fixture
def place():
    with tempfile.TemporaryDirectory(prefix="jotchain_test_", dir="/dev/shm") as other_disk:
        yield pathlib.Path(other_disk, "place")


def restart(node, *options):
    node.kill()
    wait_until_readable(node.start("--alone", *options))


def read_inbox_files(node, pattern="inbox.*"):
    return {file.name: file.read_bytes() for file in node.home.glob(pattern)}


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
    pathlib.Path("desk.jot").write_text(SOURCE.replace("create by", "scan?: file; create by")
                                        .replace("ask text", "ask text, scan"))
    node.cli("contract", "register", "desk.jot")
    ask(node, "/v1/published", SWITCH)
    set_quick_place(node, place, "recovery_code")
    node.cli("backups", "run")

    scan = b"%PDF-" + b"Zabriskie" * 300_000
    accepted = send(node, "Zabriskie0")
    rejected, waiting = (send_with_file(node, f"Zabriskie{n}", scan) for n in (1, 2))
    restart(node, *mail.options(url=mail.url.replace(HOST, "127.0.0.1")))
    assert list_numbers(node) == {accepted, rejected, waiting}
    assert not [path for path, content in read_files(node.home).items() if b"Zabriskie" in content]
    restore_when_sent(node, place, restored)
    check_daily_mail(node, mail)

    ask(node, "/v1/inbox/reject", {"numbers": [rejected]})
    older_files, entry = read_inbox_files(node, "inbox.*.txt"), ask(node, f"/v1/inbox/entries/{accepted}")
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
    assert list(read_inbox_files(restored, "inbox.*.file")) == [f"inbox.{waiting}.0.file"]
    assert download_file(restored, waiting) == (200, scan)
    assert ask(restored, "/v1/inbox/search", {"search": rejected})["closed"]["outcome"] == "rejected"
