"""The real restic takes backups to another file system.  The recovery sheet alone brings a lost node back."""
# Threat: backup-elsewhere, links-in-data-directory
import atexit
import base64
import json
import os
import pathlib
import pwd
import re
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile

from cases import run_tests
from harness import ENV, FOLDER, JOTCHAIN, Node, clock_ahead, jotchain, student, wait_for
from keyfiles import find_recovery_code, write_line

OTHER_DISK = pathlib.Path(tempfile.mkdtemp(prefix="jotchain_test_", dir="/dev/shm"))
atexit.register(shutil.rmtree, OTHER_DISK, ignore_errors=True)
OTHER_DISK.chmod(0o755)
if OTHER_DISK.stat().st_dev == FOLDER.stat().st_dev:
    print("skipped: the temporary directory is in /dev/shm")
    sys.exit(77)
PLACE, DAY = OTHER_DISK / "the office", 86_400


def write_code(sheet: str) -> pathlib.Path:
    return write_line(f"{sheet}.code", find_recovery_code((FOLDER / sheet).read_text()))


def wait_for_problem(problem: str | None) -> None:
    wait_for(f"the problem {problem}", lambda: node.status()["backups"].get("problem") == problem)


def run_later(days: int, *options: str, code: int = 0) -> str:
    return jotchain("backups", "run", "--home", node.home, *options, env=clock_ahead(days * DAY), code=code)


def restore(name: str, sheet: str, *options: object, code: int = 0) -> str:
    return Node(name).cli("restore", PLACE, "--old-node-is-gone", "--code-file", write_code(sheet), *options, code=code)


node = Node("office")
node.cli("wallet", "new", "--recovery-sheet", FOLDER / "first")
(node.home / "backup.key").unlink()  # as after an earlier release
node.create_network("office", "--interval", 1).start("--alone")
node.cli("submit", "--final", student(1, "Zoë"))
assert node.status()["backups"] == {"has_key": False, "has_place": False}
SET = ("backups", "set", "--code-file", write_code("first"))
node.cli(*SET, PLACE, "--days", 10, "--recovery-sheet", FOLDER / "sheet")
node.cli("backups", "run", "--if-due")


def test_a_backup_counts_and_the_next_is_not_due() -> None:
    wait_for("the backup", lambda: "last" in node.status()["backups"])
    assert "the last one that has left this machine" in node.cli("status")
    metrics = dict(line.split() for line in node.cli("metrics").splitlines() if line.startswith("jotchain_backup_"))
    assert float(metrics["jotchain_backup_timestamp_seconds"]) == node.status()["backups"]["last"], metrics
    assert metrics["jotchain_backup_failing"] == "0"
    assert node.cli("backups", "run", "--if-due") == ""


def test_the_own_disk_and_the_place_of_another_node_are_refused() -> None:
    assert "on the disk of the data directory" in node.cli(*SET, FOLDER / "beside", code=1)
    other = Node("other")
    other.cli("wallet", "new", "--recovery-sheet", FOLDER / "foreign")
    assert "not the code" in other.cli(*SET, PLACE, code=1)
    assert "belong to another node" in other.cli("backups", "set", PLACE, "--code-file", write_code("foreign"), code=1)


def test_the_sheet_alone_restores_the_node() -> None:
    command = shlex.split(re.search(r"jotchain (restore .*)", (FOLDER / "sheet").read_text())[1])
    restored = Node("restored")
    restored.env = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}
    names = {"DIR": restored.home, "NEW_FILE": FOLDER / "passphrase"}
    jotchain(*(names.get(word, word) for word in command), "--old-node-is-gone", "--code-file", write_code("sheet"),
             env=restored.env)
    restored.start("--alone", "--only-member", "--passphrase-file", FOLDER / "passphrase")
    wait_for("the private value", lambda: restored.status().get("private", {}).get("is_current"))
    assert json.loads(restored.cli("state", "students", "S001"))["name"] == "Zoë"
    assert restored.status()["backups"].keys() == {"has_key", "has_place", "last", "problem"}
    assert restored.status()["backups"]["problem"] == "not_sending"
    assert json.loads((restored.home / "backup.place").read_text())["days"] == 10
    restored.kill()


def test_a_place_that_hangs_fails_without_showing_its_login() -> None:
    before, secret = (node.home / "backup.place").read_text(), "a secret/@"
    with socket.create_server(("127.0.0.1", 0)) as server:
        (node.home / "backup.place").write_text(json.dumps(json.loads(before) | {
            "location": f"rest:http://127.0.0.1:{server.getsockname()[1]}/",
            "login": {"RESTIC_REST_USERNAME": "office", "RESTIC_REST_PASSWORD": secret}}))
        server.settimeout(120)
        command = [JOTCHAIN, "backups", "run", "--home", node.home]
        with subprocess.Popen(command, env=ENV) as killed, server.accept()[0] as connection:
            assert base64.b64encode(f"office:{secret}".encode()) in connection.recv(4096)
            restic = pathlib.Path(f"/proc/{killed.pid}/task/{killed.pid}/children").read_text().strip()
            assert "secret" not in pathlib.Path(f"/proc/{restic}/cmdline").read_text()
            assert "Another backup" in node.cli("backups", "run", code=1)
            killed.kill()
            assert connection.recv(1) == b"", "restic must end with the command"
        error = node.cli("backups", "run", "--timeout", 1, code=1)
    wait_for_problem("failed")
    status = node.cli("status", code=1)
    assert "no progress" in error and "has failed" in status and "secret" not in error + status, (error, status)
    (node.home / "backup.place").write_text(before)


def test_backups_expire_with_their_sheet_but_not_after_damage() -> None:
    node.cli("wallet", "passwd", "--generate-passphrase", FOLDER / "generated", "--recovery-sheet", FOLDER / "second")
    wait_for_problem(None)
    assert str(PLACE) in (FOLDER / "second").read_text()
    assert "belongs to another recovery sheet" in restore("outdated", "sheet", code=1)
    assert "Expired: 0" in run_later(20)

    damaged = node.home / "attachments/00" / ("0" * 64)
    damaged.parent.mkdir(parents=True, exist_ok=True)
    node.kill()
    damaged.write_text("other bytes")
    assert "no older one has expired" in run_later(21, code=1)
    damaged.unlink()
    assert "Expired: 1" in run_later(22)
    listed = json.loads(node.cli("backups", "list", "--json"))["backups"]
    assert [(one["damaged"], one["earlier_sheet"]) for one in listed] == [(n == 2, False) for n in range(4)], listed
    assert "does not open" in restore("outdated", "sheet", code=1)


def test_root_acts_as_the_owner_and_a_damaged_repository_loses_nothing() -> None:
    node.kill()
    owner = pwd.getpwnam("nobody").pw_uid if os.geteuid() == 0 else os.geteuid()
    for path in node.home, *node.home.rglob("*"):
        os.chown(path, owner, owner if os.geteuid() == 0 else -1)
    node.cli("backups", "set", PLACE, "--days", 1, "--code-file", write_code("second"))
    snapshots = set((PLACE / "snapshots").iterdir())
    max((path for path in (PLACE / "data").rglob("*") if path.is_file()), key=os.path.getsize).unlink()
    assert "repository contains errors" in run_later(40, code=1)
    assert snapshots < set((PLACE / "snapshots").iterdir())
    assert {path.stat().st_uid for path in (*PLACE.rglob("*"), *node.home.glob("backup.*"))} == {owner}


run_tests()
