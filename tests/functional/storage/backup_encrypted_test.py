"""A directory of `jotchain backup` shows nothing of its node.  The passphrase opens it, and so does the sheet."""
# Threat: forged-backup
import json
import pathlib
import signal
import subprocess

import pytest

from harness import ENV, JOTCHAIN, Node, cache_passphrase_keys, jotchain, read_files
from keyfiles import write_line
from releases.register import restore, restore_with_sheet, wait_until_readable
from terminals import answer_prompts

cache_passphrase_keys()  # the usual register has real ones
PASSWORD = "the password of the mail server"
WITHOUT_PASSPHRASE = {name: value for name, value in ENV.items() if name != "JOTCHAIN_PASSPHRASE"}


def back_up(node: Node, folder: str) -> None:
    """Passes no passphrase."""
    assert json.loads(jotchain("backup", folder, "--json", "--home", node.home, env=WITHOUT_PASSPHRASE))["encrypted"]


def refuse(folder: str, *options: object, passphrase: str = ENV["JOTCHAIN_PASSPHRASE"]) -> str:
    error = jotchain("restore", folder, "--old-node-is-gone", "--home", "refused", *options, code=1,
                     env=ENV | {"JOTCHAIN_PASSPHRASE": passphrase})
    assert {path.name for path in pathlib.Path().glob("refused/*")} <= {"lock"}
    return error


@pytest.fixture
def container() -> Node:
    """It has a wallet without a sheet, and a network whose node has never run."""
    node = Node("container")
    node.cli("wallet", "new", "--no-recovery-sheet")
    return node.create_network(template="none", closed=True)


def test_it_has_no_record_and_no_password_and_restores_in_both_ways(usual_register: Node) -> None:
    node = usual_register
    (node.home / "mail.secret").write_text(PASSWORD)
    back_up(node, "monday")
    files = read_files("monday")
    assert {path.name for path in files} == {"SHA256SUMS", "manifest.json", "data.sealed", "wallet.jwe", "private.jwe",
                                             "wallet.recovery.jwe"}
    block = (node.home / "blocks.log").read_bytes()[-100:]
    assert not [text for text in (PASSWORD.encode(), b"mail.secret", block) for one in files.values() if text in one]
    subprocess.run(["sha256sum", "--check", "--quiet", "--strict", "SHA256SUMS"], cwd="monday", check=True)
    assert "now counts" in node.cli("backups", "confirm", "monday") and (node.home / "backup.copied").exists()
    members = node.cli("export", "members")
    node.kill(signal.SIGTERM)

    pathlib.Path("tuesday").symlink_to("monday")
    for restored in restore(node, "monday"), restore_with_sheet(node, "tuesday"):
        assert (restored.home / "mail.secret").read_text() == PASSWORD
        back_up(restored, f"of_{restored.home.name}")
        assert wait_until_readable(restored.start("--alone", "--only-member")).cli("export", "members") == members
        restored.kill()


def test_a_terminal_takes_the_passphrase_or_the_code(usual_register: Node) -> None:
    back_up(usual_register, "monday")
    assert "--code-file" in jotchain("restore", "monday", "--old-node-is-gone", "--home", "one", code=3,
                                     env=WITHOUT_PASSPHRASE)
    for home, secret in ("one", ENV["JOTCHAIN_PASSPHRASE"]), ("two", pathlib.Path("recovery_code").read_text().strip()):
        answer_prompts([JOTCHAIN, "restore", "monday", "--old-node-is-gone", "--home", home], WITHOUT_PASSPHRASE,
                       {"or the code of its recovery sheet: ": secret})
        assert pathlib.Path(home, "private.log").exists()


def test_nothing_else_opens_it(container: Node, usual_register: Node) -> None:
    back_up(container, "monday")
    assert "--code-file" in refuse("monday", passphrase="another passphrase")
    assert "had no recovery sheet" in refuse("monday", "--code-file", "recovery_code")
    content = bytearray((sealed := pathlib.Path("monday/data.sealed")).read_bytes())
    content[-40] ^= 1
    sealed.write_bytes(content)
    assert "does not match its checksum" in refuse("monday")

    # Somebody who changes the file can also correct its checksum.
    manifest = json.loads(pathlib.Path("monday/manifest.json").read_text())
    del manifest["checksum"]
    manifest["files"][0]["sha256"] = subprocess.check_output(["sha256sum", sealed], text=True).split()[0]
    pathlib.Path("monday/manifest.json").write_text(json.dumps(manifest))
    assert "was changed" in refuse("monday")


def test_each_backup_has_the_passphrase_of_its_day(container: Node) -> None:
    back_up(container, "monday")
    container.cli("wallet", "passwd", "--new-passphrase-file", new := write_line("new", "the new passphrase"))
    back_up(container, "tuesday")
    assert "does not open" in refuse("tuesday") and "does not open" in refuse("monday", "--passphrase-file", new)
    restore(container, "monday")
    restore(container, "tuesday", "--passphrase-file", new)


def test_without_its_key_a_node_needs_a_start_or_the_passphrase_once(container: Node) -> None:
    key = container.home / "backup.folder_key"
    key.unlink()
    refusal = subprocess.run([JOTCHAIN, "backup", "monday", "--home", container.home], env=WITHOUT_PASSPHRASE,
                             stdin=subprocess.DEVNULL, capture_output=True, text=True, start_new_session=True,
                             check=False)
    assert refusal.returncode and "passphrase is needed once" in refusal.stderr and not pathlib.Path("monday").exists()
    container.cli("backup", "monday")
    back_up(container, "tuesday")
    key.unlink()
    back_up(container.start("--alone"), "wednesday")
    restore(container, "wednesday")
