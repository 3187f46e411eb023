"""Without further options, a command makes nothing that discloses or loses data."""
import json
import pathlib
import re
import shutil
import subprocess

import pytest

from harness import ENV, JOTCHAIN, Node, fetch, jotchain, start_dev
from keyfiles import find_recovery_code
from terminals import answer_prompts

CREATE = "network", "create", "--name", "club", "--single-admin", "--difficulty", 256
ELSEWHERE = "http://erp.invalid/ledger"  # no node runs while a webhook has this address


@pytest.fixture
def founder() -> Node:
    node = Node("founder")
    node.cli("wallet", "new")
    return node


def run_in_script(*arguments: object) -> subprocess.CompletedProcess[str]:
    """The harness would add a file for the recovery sheet."""
    return subprocess.run([JOTCHAIN, *map(str, arguments)], env=ENV, stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=120, check=False)


@pytest.mark.parametrize(("options", "kind", "status"), [([], "closed", 401), (["--closed"], "closed", 401),
                                                         (["--open"], "open", 200)])
def test_a_network_is_open_only_on_request(founder: Node, options: list[str], kind: str, status: int) -> None:
    assert f"Created the {kind} network" in founder.cli(*CREATE, "--template", "membership", *options)
    assert fetch(f"{founder.start('--alone').api}/v1/records/fees")[0] == status


@pytest.mark.parametrize("options", [[], ["--template", "university"]])
def test_a_network_needs_one_of_the_listed_templates(founder: Node, options: list[str]) -> None:
    listed = re.findall(r"^  (\w+) +\w", founder.cli(*CREATE, *options, code=2), re.MULTILINE)
    assert {"faculty", "membership", "none"} <= set(listed) and "university" not in listed
    assert not (founder.home / "registration_blocks.txt").exists()


def test_no_command_makes_a_university_or_an_older_protocol(founder: Node) -> None:
    assert "cannot get the template university" in jotchain("dev", "--template", "university", code=2)
    assert "cannot get the template university" in founder.cli("setup", "--template", "university", code=2)
    for command in CREATE, ["setup"]:
        assert "version 4 or later" in founder.cli(*command, "--template", "none", "--protocol-version", 3, code=2)


@pytest.mark.parametrize(("files", "has_faculty"), [([], True), (["notes.jot"], False)])
def test_dev_begins_with_the_faculty_or_with_its_file_alone(files: list[str], has_faculty: bool) -> None:
    pathlib.Path("notes.jot").write_text("action note() {}")
    dev = start_dev(*files, "--home", "dev")
    try:
        functions = json.loads(jotchain("state", "functions", "--home", "dev", "--json"))
        assert ("register_student" in functions, "begin_term" in functions) == (has_faculty, has_faculty)
    finally:
        dev.terminate()
        dev.wait()


def test_the_recovery_code_goes_only_to_a_terminal_or_to_its_file(founder: Node) -> None:
    wallet = (founder.home / "wallet.jwe").read_text()
    for command in (("wallet", "new", "--home", "new"), ("setup", "--no-open", "--home", "new"),
                    ("wallet", "passwd", "--generate-passphrase", "generated", "--home", founder.home)):
        refused = run_in_script(*command)
        assert refused.returncode == 2 and "--recovery-sheet FILE, or --no-recovery-sheet" in refused.stderr, refused
    refused = run_in_script("wallet", "new", "--home", "new", "--recovery-sheet", "missing/sheet")
    assert "missing/sheet cannot be written" in refused.stderr, refused
    assert not pathlib.Path("new/wallet.jwe").exists() and (founder.home / "wallet.jwe").read_text() == wallet

    made = run_in_script("wallet", "new", "--home", "new", "--recovery-sheet", "sheet")
    assert find_recovery_code(pathlib.Path("sheet").read_text()) not in made.stdout + made.stderr
    assert find_recovery_code(answer_prompts([JOTCHAIN, "wallet", "new", "--home", "typed"], ENV, {}))


@pytest.mark.parametrize("name", ["members.csv", "members.xlsx"])
def test_an_export_replaces_only_an_earlier_one(usual_register: Node, name: str) -> None:
    """The working directory has the exports of the last release, and the workbook with which the register began."""
    node, file = usual_register, pathlib.Path(name)
    if file.suffix == ".xlsx":
        shutil.copy("payments.xlsx", file)
    node.cli("export", "members", "--columns", "id,name", "-o", file)
    node.cli("export", "payments", "-o", file)
    file.chmod(0o644)
    node.cli("export", "payments", "-o", file)
    node.cli("change-log", "members", "-o", file)

    for own in b"\xef\xbb\xbfNo,Member\r\n1,Ada\r\n", pathlib.Path("club.xlsx").read_bytes(), b"A letter":
        file.unlink()
        file.write_bytes(own)
        file.chmod(0o644)
        for command in "export", "change-log":
            assert "--force" in node.cli(command, "payments", "-o", file, code=2)
        assert file.read_bytes() == own
    node.cli("export", "payments", "-o", file, "--force")
    assert file.read_bytes() != own


@pytest.mark.parametrize("name", ["wallet.jwe", "jotchain.toml", "reads/members.csv"])
def test_no_export_becomes_a_file_of_the_node(usual_register: Node, name: str) -> None:
    node, wallet = usual_register, (usual_register.home / "wallet.jwe").read_bytes()
    for options in [], ["--force"]:
        assert "of the data directory" in node.cli("export", "members", "-o", node.home / name, *options, code=2)
    assert (node.home / "wallet.jwe").read_bytes() == wallet
    node.cli("export", "members", "-o", node.home / "members.csv")
    (node.home / "members.csv").unlink()


def test_an_export_and_the_result_of_an_import_do_not_replace_each_other(usual_register: Node) -> None:
    node, result = usual_register, pathlib.Path("again.result.csv")
    node.cli("export", "payments", "-o", "again.csv")
    command = "import", "again.csv", "--action", "create_payment", "--yes"
    node.cli(*command)
    receipts = result.read_bytes()
    assert "--force" in node.cli("export", "payments", "-o", result, code=2)
    assert result.read_bytes() == receipts
    node.cli("export", "payments", "-o", "other.csv")
    assert "is not the result of an import" in node.cli(*command, "--result", "other.csv", code=2)


def test_other_commands_replace_only_their_own_files(usual_register: Node) -> None:
    wallet = shutil.copy(usual_register.home / "wallet.jwe", "copy.jwe")
    for number, command in enumerate([("proof", "members/M001", "-o"), ("network", "trust", "-o")]):
        for _ in range(2):
            usual_register.cli(*command, f"output{number}")
        assert "has not written it" in usual_register.cli(*command, wallet, code=2)
    assert pathlib.Path(wallet).read_bytes() == (usual_register.home / "wallet.jwe").read_bytes()


def test_a_webhook_of_a_closed_network_needs_tls_beyond_this_machine(founder: Node) -> None:
    founder.cli(*CREATE, "--template", "none")
    add = "webhook", "add", "--after", "0"
    assert "--allow-http" in founder.cli(*add, "erp", ELSEWHERE, code=1)
    assert not list(founder.home.glob("*.webhook"))
    for name, *options in (("tls", "https://erp.invalid"), ("local", "http://127.0.0.1:1"),
                           ("tunnel", ELSEWHERE, "--allow-http")):
        founder.cli(*add, name, *options)
    Node("open").create_network(template="none").cli(*add, "erp", ELSEWHERE)
