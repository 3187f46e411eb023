"""The real restic keeps the usual register on a small disk, which gets damaged and full."""
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys

from cases import run_tests
from harness import ENV, FOLDER, JOTCHAIN, clock_ahead, jotchain
from keyfiles import find_recovery_code, write_line
from restic_keys import make_key_cheap, run_restic
from usual_register import start_usual_register

OWN_MOUNTS = ["unshare", "--map-root-user", "--mount"]
if "HAS_OWN_MOUNTS" not in os.environ:
    if subprocess.run([*OWN_MOUNTS, "true"]).returncode:
        print("skipped: this machine does not allow new namespaces")
        sys.exit(77)
    sys.exit(subprocess.call([*OWN_MOUNTS, sys.executable, __file__, JOTCHAIN],
                             env=os.environ | {"HAS_OWN_MOUNTS": "1"}))
DISK, SCRATCH = FOLDER / "disk", FOLDER / "scratch"
PLACE = DISK / "office"


def backups(*arguments: object, day: int = 0, code: int = 0, **variables: str) -> str:
    return jotchain("backups", *arguments, "--home", node.home, code=code,
                    env=clock_ahead(day * 86_400) | {"TMPDIR": str(SCRATCH)} | variables)


def read_files(folder: pathlib.Path) -> dict[pathlib.Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def list_ids() -> list[str]:
    return [one["snapshot"] for one in json.loads(backups("list", "--json"))["backups"]]


def find_largest(folder: str) -> pathlib.Path:
    return max(read_files(PLACE / folder), key=os.path.getsize)


def flip_bit(path: pathlib.Path, at: int = 50) -> None:
    content = bytearray(path.read_bytes())
    content[at] ^= 1
    path.write_bytes(content)


def add_snapshot(tags: str) -> pathlib.Path:
    """Returns the pack with its data, which no other snapshot shares."""
    before = set(read_files(PLACE / "data"))
    run_restic(PLACE, PASSWORD, "backup", "--stdin", "--stdin-filename", "jotchain.backup", "--tag", tags,
               stdin=os.urandom(3_000_000))
    return max(set(read_files(PLACE / "data")) - before, key=os.path.getsize)


def add_overdue_backup() -> pathlib.Path:
    return add_snapshot("jotchain,number=0,time=1,days=30")


def return_to_first_backup() -> None:
    shutil.rmtree(PLACE)
    shutil.copytree(FOLDER / "first", PLACE)


def repair() -> int:
    """Returns the number of removed backups."""
    result = json.loads(backups("repair", "--json"))
    assert result["repaired"] and "A restore works" in backups("try")
    return len(result["removed"])


def fill_disk() -> None:
    with contextlib.suppress(OSError), (DISK / "other").open("ab", buffering=0) as file:
        while True:
            file.write(bytes(1 << 20))
    assert shutil.disk_usage(DISK).free == 0


def test_a_trial_changes_nothing() -> None:
    before = read_files(node.home), read_files(PLACE)
    assert json.loads(backups("try", "--json"))["height"] == FIRST["height"] > 0
    assert backups("repair") == "The backups have no damage."
    assert (read_files(node.home), read_files(PLACE)) == before and not list(SCRATCH.iterdir())


def test_a_missing_directory_is_named() -> None:
    assert "TMPDIR must name a directory" in backups("try", code=3, TMPDIR=str(SCRATCH / "missing"))


def test_a_damaged_pack_stays_a_failure_until_it_is_repaired() -> None:
    flip_bit(find_largest("data"))
    assert "backups repair" in backups("try", code=1) and not list(SCRATCH.iterdir())
    assert "backups repair" in backups("run", code=1)
    assert "not installed" in backups("run", code=1, PATH="/none")
    assert "backups repair" in backups("run", day=1, code=1)
    later = list_ids()[-1]
    repair()
    assert later in list_ids(), "the node still has all that this backup shares with the first one"
    assert json.loads((node.home / "backup.run").read_text())["problem"] == ""
    assert not (node.home / "backup.corrupt").exists()


def test_a_repair_removes_only_what_cannot_be_restored() -> None:
    return_to_first_backup()
    first, = list_ids()
    flip_bit(add_overdue_backup())
    flip_bit(add_snapshot("jotchain-increment"))
    assert repair() == 1 and list_ids()[0] == first


def test_an_index_a_snapshot_and_the_header_of_a_pack_are_repaired() -> None:
    return_to_first_backup()
    flip_bit(find_largest("index"))
    flip_bit(find_largest("snapshots"))
    assert "backups repair" in backups("run", code=1)
    assert repair() == 0
    flip_bit(find_largest("data"), -10)
    repair()


def test_a_full_disk_loses_its_overdue_backups_but_not_the_three_good_ones() -> None:
    return_to_first_backup()
    backups("run")
    increment = add_snapshot("jotchain-increment,base=expired")
    backups("run")
    assert not increment.exists()
    good = list_ids()
    fill_disk()
    assert "no space left" in backups("run", day=100, code=1)
    assert list_ids() == good and "A restore works" in backups("try")
    (DISK / "other").unlink()
    overdue = add_overdue_backup()
    fill_disk()
    assert "Expired: 1" in backups("run")
    assert list_ids()[:-1] == good and not overdue.exists()
    assert backups("repair") == "The backups have no damage."


def test_restic_gets_the_proxy_and_the_authorities_but_no_command() -> None:
    recorder = write_line("restic", f'#!/bin/sh\nenv > {FOLDER}/seen\nexec {shutil.which("restic")} "$@"')
    recorder.chmod(0o755)
    passed = {"https_proxy": "http://127.0.0.1:1", "http_proxy": "http://127.0.0.1:2", "no_proxy": "nas.test",
              "SSL_CERT_FILE": str(write_line("authorities.pem", ""))}
    jotchain("backups", "list", "--home", node.home,
             env=ENV | passed | {"PATH": f"{FOLDER}:{ENV['PATH']}", "RESTIC_PASSWORD_COMMAND": "false"})
    assert {f"{name}={value}" for name, value in passed.items()} < set((FOLDER / "seen").read_text().splitlines())


node = start_usual_register()
node.kill()
node.cli("wallet", "passwd", "--generate-passphrase", FOLDER / "generated", "--recovery-sheet", FOLDER / "sheet")
DISK.mkdir()
SCRATCH.mkdir()
subprocess.run(["mount", "-t", "tmpfs", "-o", "size=32m", "tmpfs", DISK], check=True)
try:
    backups("set", PLACE, "--code-file", write_line("code", find_recovery_code((FOLDER / "sheet").read_text())))
    PASSWORD = json.loads((node.home / "backup.key").read_text())["password"]
    make_key_cheap(PLACE, PASSWORD)
    FIRST = json.loads(backups("run", "--json"))
    shutil.copytree(PLACE, FOLDER / "first")
    run_tests()
finally:
    subprocess.run(["umount", DISK], check=True)
