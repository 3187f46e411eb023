"""A lone organisation copies its backups by hand.  A confirmed one is the second copy of the values that it has."""
import pathlib
import subprocess

from harness import ENV, JOTCHAIN, TESTS, wait_for
from lone_server import LoneServer
from releases.register import restore
from usual_register import restart


def wait_for_exit_status(node, wanted):
    command = [JOTCHAIN, "status", "--home", node.home]
    wait_for(f"the exit status {wanted}",
             lambda: subprocess.run(command, env=ENV, capture_output=True).returncode == wanted)


def wait_for_lone_values(node, count):
    wait_for(f"{count} values without a copy", lambda: node.status()["private"]["only_here"] == count)


def test_a_confirmed_backup_counts_for_its_values_also_after_a_restore():
    node = LoneServer("office", TESTS.parent / "scripts/bad_days/owned_writes.jot", "writer,reads_notes").node
    node.cli("backups", "set", "--off")
    node.cli("submit", "--final", "write_note", "id=first", "text=a secret")
    node.cli("backup", "monday")
    node.cli("submit", "--final", "write_note", "id=second", "text=another one")
    wait_for_exit_status(node, 1)
    assert node.status()["private"]["only_here"] == 2
    node.cli("backups", "confirm", "monday")
    wait_for_lone_values(node, 1)
    assert "backups confirm" in node.cli("status", code=1)

    node.cli("backup", "tuesday")
    node.cli("backups", "confirm", "tuesday")
    wait_for_exit_status(node, 0)
    restart(node, "notes")
    assert node.status()["private"]["only_here"] == 0
    restart(node, "notes", "--only-member", backup="tuesday")
    wait_for_lone_values(node, 0)
    wait_for_exit_status(node, 0)


def test_neither_a_damaged_backup_counts_nor_that_of_a_trial(usual_register):
    node = usual_register
    node.cli("backup", "monday")
    restore(node, "monday").cli("backup", "of_trial")
    node.cli("backups", "confirm", "of_trial")
    assert not (node.home / "backup.copied").exists()
    pathlib.Path("monday/data.sealed").write_text("")
    assert "does not match its checksum" in node.cli("backups", "confirm", "monday", code=1)
