"""record_inbox.py PROGRAM SOURCES RELEASE: adds an office with a form for outsiders to the folder of record.py.

After the daily backup, entries arrive, some with a file, and one is accepted and one rejected.  The office also changes
a setting, and gets a webhook, a request to join, and a service account with a key of 3,072 bits, which writes once.
So `place` has all this only in increments.  `backup` is from the end, and `restored` is a restore of it that has not
run yet."""
import pathlib
import signal
import sys

from harness import Node, wait_for, wait_until_idle
from inbox import SWITCH, accept, ask, list_numbers, send, send_with_file
from key_limits import list_key_sizes
from receivers import Receiver
from releases.increments import record_increments, wait_for_increment
from releases.outside import add_once
from releases.recorded import begin_recording, write_recovery_code
from releases.register import pack_register, record_answers, wait_until_readable
from service_accounts import add_account_with_revoked_key
from signin import Wallet, request

# Nothing in this table could refuse a second record of the same entry.
SOURCE = """contract desk version 1;
collection hints {
    key no: number; text: string(1..100); phone?: private string(1..40); scan?: private file; create by clerk;
}
form "Tell" = hints ask text, scan introduction "What shall we repair?" office "Repairs";
"""
ORDER = {"text": "From the shop", "phone": "+44 20 7946 0001"}
WEBHOOK_ADDRESS = "127.0.54.1", 18055  # no other test uses it


def send_scan(node: Node, text: str) -> dict[str, str]:
    """Returns the content of the file under the number of the entry."""
    content = f"%PDF-1.4 {text}"
    return {send_with_file(node, text, content.encode()): content}


def handle_entries(node: Node, rejected: str) -> dict[str, object]:
    """Returns the entry that it has accepted."""
    ask(node, "/v1/inbox/reject", {"numbers": [rejected]})
    entry = ask(node, f"/v1/inbox/entries/{send(node, 'The door')}")
    assert accept(node, entry) == "pending"
    wait_for("the deletion", lambda: entry["number"] not in list_numbers(node))
    return entry


office, receiver = begin_recording(), Receiver(WEBHOOK_ADDRESS)
pathlib.Path("desk.jot").write_text(SOURCE)
office.create_network("Repairs", "--interval", 1, key="founder", template="desk.jot", closed=True,
                      organisation="town=Town Hall")
write_recovery_code(office)
wait_until_readable(office.start("--alone"), "hints")
ask(office, "/v1/published", SWITCH)
early, spam = send(office, "The roof"), send_with_file(office, "Cheap watches", b"%PDF-1.4 Watches")
files = send_scan(office, "The fence")

with record_increments(office):
    files |= send_scan(office, "The lift")
    waiting = [early, send(office, "The stairs"), *files]
    accepted = handle_entries(office, spam)
    (office.home / "jotchain.toml").write_text("api_rate = 0\n")
    office.cli("webhook", "add", "erp", receiver.url, "--collection", "hints")
    request(office, "/v1/join-requests", None, Wallet("frank").wallet_token(aud=office.network))
    keys = add_account_with_revoked_key(office, ["clerk", "reads_hints"])
    assert list_key_sizes(office)["Shop (API)"] == 3072
    status, answer = add_once(office, keys["valid"], "order-1", "hints", ORDER)
    assert status == 201, answer
    receiver.wait_for(str(answer["no"]))
    wait_until_idle([office])
    final, progress = office.status()["finality"]["final"]["height"], office.home / "erp.progress"
    wait_for("the saved progress", lambda: progress.exists() and f'"{final}-' in progress.read_text())
    office.cli("submit", "--final", "create_hint", "text=The last one")  # its increment has the webhook's progress
    wait_for_increment(office)

facts = record_answers(office, [("state", "hints"), ("wallet", "list"), ("admit",)], "hints") | {
    "entries": {number: ask(office, f"/v1/inbox/entries/{number}") for number in waiting}, "accepted": accepted,
    "keys": keys, "order": ORDER, "ordered": answer, "webhook": WEBHOOK_ADDRESS, "files": files,
    "closed": {number: ask(office, "/v1/inbox/search", {"search": number})["closed"]
               for number in (spam, accepted["number"])}}
office.cli("backup", "backup")
office.kill(signal.SIGTERM)
Node("out/restored").cli("restore", "backup", "--old-node-is-gone")
pack_register(sys.argv[3], "inbox", facts)
