"""record_register.py PROGRAM SOURCES RELEASE [--small]: adds the usual register to the folder of record.py.

An association has one node in a closed network.  On the first day, it makes its register from a workbook.  In the next
two weeks, it corrects and erases records, changes the register, and sets up single sign-on and the daily mail.

With --small, the register has fewer rows, and also the two kinds of encrypted backups, which xz cannot compress."""
import datetime
import json
import os
import pathlib
import shutil
import signal
import sys
import tempfile
import time

from archives import pack
from attached import wait_for_files
from browser.office import ANNA, INES
from harness import FOLDER, Node, jotchain, wait_for, wait_until_idle
from keyfiles import write_line
from laboratories import sign_in
from previews import request_design
from releases.recorded import ask, download_backup, write_recovery_code
from releases.register import (BY_SIGN_ON, CORRECTED, DELETED, ERASED, ERASED_NAME, FIRST_DAY, MAILBOX, READS,
                               SECOND_DAY, SIGNED, WITH_FILE, set_clock, wait_until_readable)
from releases.services import Services, assign_locker
from signin import Wallet, call
from workbook_files import Formula, write_xlsx

IS_SMALL = sys.argv[4:] == ["--small"]
ROWS = 16 if IS_SMALL else 200
OUT = FOLDER / "out"
COLUMNS = "ID;Section;Joined;Review;Name;Street;Postcode;Town;Email;Phone;Born;IBAN;Fee;Children;Newsletter;Notes;Fax"
PAYMENT_COLUMNS = "Member;Paid;Amount"
EDITS = [{"verb": "rename", "member": "town", "label": "City"},
         {"verb": "remove", "member": "fax"},
         {"verb": "add", "label": "Locker", "type": "int", "public": True, "value": "0"},
         {"verb": "add", "label": "Application", "type": "file"},
         {"verb": "add_choice", "member": "section", "choices": ["Judo"]},
         {"verb": "add_view", "value": "Rowers", "attention": True,
          "where": [{"member": "section", "op": "eq", "values": ["Rowing"]}]}]
COMMANDS = [("state", "members"), ("state", "payments"), ("state", "members", "--view", "Rowers", "--limit", 5),
            ("state", "members", "--search", "zoe", "--where", "city=Leeds", "--sort", "born"),
            ("totals", "members", "--group", "section"), ("totals", "payments", "--group", "month:paid"),
            *(("history", "members", key) for key in (CORRECTED, ERASED, DELETED, SIGNED, WITH_FILE, BY_SIGN_ON)),
            ("contract", "list"), ("wallet", "list"), ("organisation", "show", "club"), ("chain",)]
EXPORTS = {"members.csv": ("export", "members"),
           "first_day.csv": ("export", "members", "--at", FIRST_DAY),
           "payments.xlsx": ("export", "payments", "--labels", "--group", "month:paid"),
           "changes.csv": ("change-log", "members", "--from", SECOND_DAY),
           "application.pdf": ("download", f"members/{WITH_FILE}")}


def make_member(n):
    key, joined = f"M{n:03}", datetime.date(2010 + n % 15, 1 + n % 12, 1 + n % 28)
    first_name = ("Zoë", "Łukasz", "Ana", "Tom", "Søren", "美咲", "Omar")[n % 7]
    name = first_name + " " + ("O'Neill", "Müller", "Nguyễn", "da Silva", "Berg")[n % 5]
    return [key, ("Rowing", "Chess", "Tennis")[n % 3], joined,
            Formula(f"EDATE(C{n + 1},12)", joined.replace(year=joined.year + 1)),
            ERASED_NAME if key == ERASED else name, f"{n} Harbour Road", f"{n * 37:05}",
            ("Malmö", "Köln", "Porto", "Leeds")[n % 4], f"member{n}@example.org", f"+44 20 7946 {n:04}",
            datetime.date(1950, 1, 1) + datetime.timedelta(61 * n), f"XX00 1234 {n:04}", 20 + n % 9 * 2.25, n % 4,
            "yes" if n % 2 else "no", "" if n % 6 else f'Says "call first",\nnot before {n % 5 + 7}:00',
            "" if n % 15 else f"Fax {n}"]


def begin_day(day):
    """A node does not believe a clock that is more than seven days after its last block."""
    node.kill(signal.SIGTERM)
    set_clock(datetime.datetime.fromisoformat(f"{day}T09:00:00+00:00").timestamp())


def create_network():
    node.create_network("Harbour Club", "--interval", 1, "--segment-blocks", 16, key="founder", founder=ANNA.name,
                        template="none", closed=True, organisation="club=Harbour Club",
                        key_bits=2048)  # many tests let this node derive keys, and larger ones take longer
    write_recovery_code(node)
    write_line("out/home/jotchain.toml", "api_rate = 0")


def import_workbook():
    payments = [[f"M00{1 + n % 4}", f"2025-0{1 + n % 2}-10 13:45", 12.5 + n % 5] for n in range(12)]
    write_xlsx(OUT / "club.xlsx", {"Members": [COLUMNS, *map(make_member, range(1, ROWS + 1))],
                                   "Payments": [PAYMENT_COLUMNS, *payments]})
    required = [name for name in f"{COLUMNS};{PAYMENT_COLUMNS}".lower().split(";")
                if name not in ("id", "review", "notes", "fax")]
    jotchain("contract", "new", "--from", "club.xlsx", "--type", "section=choice",
             *(f"--public={column}" for column in ("section", "joined", "review")), "--history", "--reasons",
             "--erase-role", "officer", "--sign", "Checked", "--not-author", "--locks", "--yes",
             *(f"--required={column}" for column in required))
    node.cli("contract", "register", "club.jot")
    roles = ["clerk", "officer", *READS.split(","), "reviewer"]
    sign_in(node, ANNA).submit_and_follow(
        {"action": "organisation.grant", "organisation": "club", "give": roles, "take": []},
        {"action": "staff.set_roles", "wallet": ANNA.id, "give": roles, "take": []},
        {"action": "staff.add", "roles": ["reviewer"],
         "token": INES.registration_request(INES.name, node.network, organisation="club")})
    wait_until_readable(node)
    for sheet in "Members", "Payments":
        node.cli("import", "club.xlsx", "--sheet", sheet, "--action", sheet.lower(), "--time-zone", "+01:00", "--yes",
                 "--result", FOLDER / f"{sheet.lower()}.result.csv")


def correct_records():
    rows = "".join(f"M{n:03},1,{n} New Street\n" for n in range(10, ROWS, 10))
    (FOLDER / "moved.csv").write_text("id,revision,street\n" + rows)
    node.cli("import", FOLDER / "moved.csv", "--action", "members", "--reason", "They have moved", "--yes")
    node.cli("submit", "erase_member", f"id={ERASED}", 'erased=["name","street","email"]', "reason=Request 17")
    node.cli("submit", "delete_member", f"id={DELETED}", "reason=Has left")
    sign_in(node, INES).submit_and_follow({"action": "sign_member_checked", "id": SIGNED, "revision": 1})


def change_register():
    """Sends the request of the page Change the register."""
    answer = request_design(node, node.api_key(), {
        "source": (OUT / "club.jot").read_text(), "edits": [edit | {"collection": "members"} for edit in EDITS]})
    assert "compiled" in answer, answer
    (OUT / "club_2.jot").write_text(answer["compiled"]["source"])
    node.cli("contract", "register", "club_2.jot")
    node.cli("submit", "update_member", f"id={CORRECTED}", "city=Århus", "section=Judo", "reason=Typing error")
    scan = write_line("application.pdf", "%PDF-1.4\nThe application of Zoë")
    node.cli("submit", "update_member", f"id={WITH_FILE}", f"application=@{scan}", "locker=7", "reason=Scanned")
    wait_for_files(node, stored=1)


def use_services():
    """Returns the person who has used single sign-on."""
    services.provider.store_secret(node)
    services.accept_waiting()
    download_backup(node)
    wait_for("single sign-on", lambda: node.status()["sign_on"]["state"] == "ready")
    person = services.person("tove", "clerks").sign_in()
    assign_locker(person, 8)
    token = Wallet("founder").log_in(node)
    call(node, "/v1/mail/subscribe", token, {"address": MAILBOX, "language": "de"})
    call(node, "/v1/mail/confirm", token, {"code": services.mail.take_code(MAILBOX)})
    services.mail.take(MAILBOX)
    return person


def write_statement(name, *arguments):
    """Returns the report on it."""
    wait_until_idle([node])
    node.cli("statement", *arguments, "--out", name)
    return json.loads(jotchain("verify", name, "--network", node.network, "--json"))


def write_encrypted_backups():
    (OUT / "download").write_bytes(download_backup(node))
    with tempfile.TemporaryDirectory(dir="/dev/shm") as other_disk:
        node.cli("backups", "set", f"{other_disk}/place", "--code-file", "recovery_code",
                 "--recovery-sheet", "recovery_sheet.txt")
        node.cli("backups", "run")
        shutil.copytree(f"{other_disk}/place", "place")


OUT.mkdir()
os.chdir(OUT)
node = Node("out/home")
begin_day(FIRST_DAY)
create_network()
node.start("--alone")
import_workbook()
reports = {"first.zip": write_statement("first.zip", "payments", "--disclose", "amount")}

for day, work in (SECOND_DAY, correct_records), ("2025-03-12", change_register):
    begin_day(day)
    wait_until_readable(node.start("--alone"))
    work()
    wait_until_idle([node])

begin_day("2025-03-17")
services = Services(node)
wait_until_readable(node.start(*services.options))
tove = use_services()
wait_for("the deletion of the erased values", lambda: ERASED_NAME not in node.cli("history", "members", ERASED))
reports["last.zip"] = write_statement("last.zip", "members", "payments", "--from", SECOND_DAY,
                                      "--disclose-all", "--files")
node.kill(signal.SIGTERM)

# The commands give the same answers as long as nobody mines.  The restart drops the votes that are in no block.
wait_until_readable(node.start("--member", *services.options, mine=False))
answers = [[command, ask(node, command)] for command in COMMANDS]
for name, command in EXPORTS.items():
    node.cli(*command, "--out", name)
head = node.head()
node.cli("backup", "backup")
if IS_SMALL:
    write_encrypted_backups()
node.kill(signal.SIGTERM)
pathlib.Path("facts.json").write_text(json.dumps({
    "time": int(time.time()), "network": node.network, "head": head, "answers": answers, "exports": EXPORTS,
    "reports": reports, "person": {"login": tove.login, "wallet": tove.id, "session": tove.session}}))
pack(OUT, sys.argv[3], "small_register" if IS_SMALL else "register")
