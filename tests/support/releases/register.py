"""The register of an association, which record_register.py writes: what its recording and its tests share."""
import csv
import itertools
import json
import os
import pathlib
import re
import signal
import time
import zipfile

from archives import REGISTER_RELEASES, pack, unpack
from harness import ENV, FOLDER, Node, clock_ahead, wait_for
from releases.recorded import ask, check_answers

FIRST_DAY, SECOND_DAY = "2025-03-03", "2025-03-07"
CORRECTED, ERASED, DELETED, SIGNED, WITH_FILE, BY_SIGN_ON = "M010", "M011", "M012", "M013", "M014", "M015"
ERASED_NAME = "Erasmus Forgotten"
READS = "reads_members,reads_payments"
MAILBOX = "anna@example.org"
real_time = time.time


def set_clock(now):
    """Sets the time of this script, and of the processes that it starts from now on."""
    shift = int(now - real_time())
    time.time = lambda: real_time() + shift
    ENV.update({"CLOCK_AHEAD": str(shift)} if "CLOCK_AHEAD" in ENV else clock_ahead(shift), TZ="UTC")


def correct_histories(answers):
    """The recorded histories count the mere rename of `town` to `city` as a change, which it is not."""
    for command, versions in answers:
        if command[0] != "history" or not isinstance(versions, list):
            continue
        for version, before in itertools.pairwise(versions):
            if {"town", "city"} <= {*version["changed"]} and version["value"]["city"] == before["value"]["town"]:
                version["changed"] = [name for name in version["changed"] if name not in ("town", "city")]


def open_register(release, name, folder):
    """Returns the node and the facts of a release, in a new folder within FOLDER and at the time of its recording."""
    os.chdir(unpack(release, folder, name))
    facts = json.loads(pathlib.Path("facts.json").read_text()) | {"release": release}
    correct_histories(facts.get("answers", []))
    set_clock(facts["time"] + 60)
    return Node(f"{folder.relative_to(FOLDER)}/home"), facts


def pack_register(release, name, facts):
    """Packs the working directory for `open_register`.  Its nodes must be stopped."""
    pathlib.Path("facts.json").write_text(json.dumps(facts | {"time": int(time.time())}))
    pack(pathlib.Path.cwd(), release, name)


def open_registers(name):
    """Opens the register of each release in turn."""
    assert REGISTER_RELEASES
    for release in REGISTER_RELEASES:
        yield open_register(release, name, FOLDER / f"{release}_{name}")


def restore(node, backup, *options):
    """Returns a new node beside this one."""
    restored = Node(f"{node.name}_from_{backup}")
    restored.cli("restore", pathlib.Path(backup).resolve(), "--old-node-is-gone", *options)
    return restored


def restore_with_sheet(node, backup):
    """The code of the recovery sheet is the only secret that the command gets."""
    passphrase, saved = ENV.pop("JOTCHAIN_PASSPHRASE"), pathlib.Path(f"{backup}.passphrase")
    restored = restore(node, backup, "--code-file", "recovery_code", "--save-passphrase", saved)
    ENV["JOTCHAIN_PASSPHRASE"] = passphrase
    assert saved.read_text() == passphrase
    return restored


def wait_until_readable(node, collection="members"):
    def is_readable():
        status = node.status()
        private = status.get("private", {})
        return (private.get("is_current") and collection in private["reads"]
                and status.get("read_model", {}).get("height") == status["height"])
    wait_for("the private values", is_readable)
    return node


def read_workbook(path):
    """Returns the parts that have the cells.  Each is a list of its rows without their numbers, and of the rest."""
    with zipfile.ZipFile(path) as workbook:
        parts = {name: workbook.read(name) for name in workbook.namelist() if "sheet" in name or "Strings" in name}
    return {name: re.split(rb"(?=<row |</sheetData>)", re.sub(rb'(<(?:row|c) r="[A-Z]*)\d+', rb"\1", part))
            for name, part in parts.items()}


def read_in_order_of_numbers(path):
    """Reads the recorded payments, which have number 11 before number 3 of the same month."""
    def find_place(row):
        return re.search(rb">(\d{4}-\d\d)-", row)[1], int(re.search(rb"<v>(\d+)</v>", row)[1])

    parts = read_workbook(path)
    pieces = parts["xl/worksheets/sheet1.xml"]
    pieces[2:-1] = sorted(pieces[2:-1], key=find_place)
    return parts


def read_without_signers(path):
    """Returns the bytes of a CSV file without the columns that explain a sign-off, which must be its last ones."""
    content = path.read_bytes()
    added = re.search(rb"([,;]\w+\.(name|unsigned))*$", content.splitlines()[0])[0].count(b".")
    return re.sub(rb'((?:"[^"]*"|[^"\r\n])*?)(?:[,;](?:"[^"]*"|[^",;\r\n]*)){%d}(\r?\n)' % added, rb"\1\2", content)


def read_without_rename(path):
    """Returns the rows of a recorded change log, in which one column replaces the two of the rename."""
    rows = read_rows(path)
    towns = {(row["key"], row["block"]): row["old"] for row in rows if row["member"] == "town" and not row["new"]}
    for row in rows:
        if row["member"] == "city" and not row["old"]:
            row["old"] = towns.get((row["key"], row["block"]), "")
    renamed = {(row["key"], row["block"]) for row in rows if row["member"] == "city"} & towns.keys()
    return [row for row in rows if (row["key"], row["block"]) not in renamed
            or (row["member"] != "town" and (row["member"] != "city" or row["old"] != row["new"]))]


def read_rows(path):
    return list(csv.DictReader(path.read_text().splitlines(keepends=True)))


def record_answers(node, commands, collection):
    """Returns the facts for `start_unchanged`.  The commands give the same answers as long as nobody mines, and the
    restart drops the votes that are in no block."""
    node.kill(signal.SIGTERM)
    wait_until_readable(node.start("--member", "--alone", mine=False), collection)
    return {"network": node.network, "head": node.head(),
            "answers": [[command, ask(node, command)] for command in commands]}


def start_unchanged(node, facts, collection="members"):
    """Starts the node without mining, and compares its answers with those of the release."""
    node.start("--member", "--alone", mine=False)
    wait_for("the old blocks", lambda: node.status().get("read_model", {}).get("height") == facts["head"]["height"])
    assert wait_until_readable(node, collection).head() == facts["head"]
    check_answers(node, facts["answers"])
    assert node.status()["storage"]["repairs"] == 0 and not node.event("damaged")


def check_register(node, facts):
    """Compares the answers and the exports of the usual register with those of the release."""
    start_unchanged(node, facts)
    for name, command in facts["exports"].items():
        old, new = pathlib.Path(name), pathlib.Path(f"{node.home.name}_{name}")
        node.cli(*command, "--out", new)
        if command[0] == "change-log":
            assert read_rows(new) and read_rows(new) == read_without_rename(old), name
            continue
        if old.suffix == ".xlsx":
            assert read_workbook(new) == read_in_order_of_numbers(old), name
            continue
        read = read_without_signers if facts["release"] == "62f6275" else pathlib.Path.read_bytes
        # The releases have written an empty cell for an earlier value that is gone.
        new.write_bytes(new.read_bytes().replace(b",#erased", b",").replace(b",#expired", b","))
        assert read(old) and read(new) == read(old), name
    assert ERASED_NAME not in node.cli("history", "members", ERASED)
