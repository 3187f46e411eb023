"""The log of reads has tasks and files, survives a kill and a restore, and reports what it cannot record."""
import json
import pathlib
import re
import shutil
import subprocess

from harness import ENV, JOTCHAIN, Node, fetch, wait_for
from releases.register import CORRECTED, WITH_FILE, restore, wait_until_readable


def list_reads(node: Node, key: str) -> dict[str, list[str]]:
    """Returns the columns of the reads that name this record, by way."""
    lines = node.cli("reads", "members", key, "--json").splitlines()
    reads = [json.loads(line) for line in lines if line.startswith("{")]
    return {read["way"]: read["columns"] for read in reads if read["keys"] == [key]}


def read_notes(*arguments: object) -> str:
    """Returns the standard error of a command that succeeds."""
    result = subprocess.run([JOTCHAIN, *map(str, arguments)], env=ENV, capture_output=True, text=True, timeout=120,
                            check=False)
    assert result.returncode == 0, result.stderr
    return result.stderr


def test_reads_are_kept_and_gaps_are_reported(usual_register: Node) -> None:
    node = usual_register
    headers = {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"}
    for path, order in (("spreadsheets", {"format": "csv", "list": {"collection": "members"}}),
                        ("statements", {"collections": ["members"], "private": True})):
        answer = fetch(f"{node.api}/v1/{path}", json.dumps(order).encode(), headers)[1]
        assert b'{"done":' in answer, answer[-300:]
    node.get("/v1/private/members?q=rhus", signed_in=True)
    node.get("/v1/totals/members/private?group=city", signed_in=True)
    node.cli("download", f"members/{WITH_FILE}", "application", "--out", "copy.pdf")
    node.kill()
    text = "".join(file.read_text() for file in (node.home / "reads").iterdir())
    assert "rhus" not in text and "application.pdf" not in text

    node.cli("backup", "with_reads")
    node = wait_until_readable(restore(node, "with_reads").start("--alone"))
    reads = list_reads(node, WITH_FILE)
    assert reads["file"] == ["application"] and "city" in reads["export"], reads
    assert {"@earlier", "city"} < set(list_reads(node, CORRECTED)["statement"])
    text = node.cli("reads")
    assert "may have included any" in text and "(earlier values or reasons)" in text and "@" not in text, text
    assert f'was given members (file)\n  Records: "{WITH_FILE}"\n  Columns: application' in text

    shutil.rmtree(node.home / "reads")
    (node.home / "reads").write_text("This is no folder.")
    assert node.get(f"/v1/private/members/{CORRECTED}", signed_in=True)["private"]
    wait_for("the advice", lambda: "log of reads" in str(node.status()["advice"]))
    metrics = fetch(node.api + "/metrics", None, {"Authorization": f"Bearer {node.api_key()}"})[1]
    assert b"jotchain_unrecorded_reads_total 1" in metrics
    (node.home / "reads").unlink()
    wait_for("the end of the advice", lambda: "log of reads" not in str(node.status()["advice"]))
    assert node.get("/v1/reads", signed_in=True)["unrecorded"] == 1


def test_a_restore_and_a_rollback_each_leave_one_gap(usual_register: Node) -> None:
    usual_register.get("/v1/private/members/M020")
    usual_register.cli("backup", "before")
    usual_register.get("/v1/private/members/M021")
    lost, = usual_register.get("/v1/reads?collection=members&key=M021")["reads"]
    usual_register.kill()
    node = restore(usual_register, "before").start("--alone")
    gap, = node.get("/v1/reads?collection=members&key=M021")["gaps"]
    assert gap["cause"] == "restore" and gap["from"] <= lost["time"] <= gap["until"], (gap, lost)
    assert re.search("no such read.*Reads from 2025.* may be missing, because the node was restored",
                     read_notes("reads", "members", "M021", "--home", node.home), re.DOTALL)
    node.kill()
    assert node.start("--alone").get("/v1/reads")["gaps"] == [gap]
    node.kill()
    (node.home / "restored.json").write_text("")
    assert [one["cause"] for one in node.start("--alone").get("/v1/reads")["gaps"]] == ["restore"] * 2


def test_a_command_says_that_it_reads_as_the_operator(usual_register: Node) -> None:
    home = usual_register.home
    shutil.copy(home / "wallet.jwe", home / "tom.jwe")
    for command in (("export", "members", "-o", "all.csv"), ("history", "members", CORRECTED), ("rights", "show"),
                    ("state", "members", CORRECTED), ("reads",), ("sessions",)):
        notes = read_notes(*command, "--home", home, "--wallet", "tom")
        assert notes.count("reads as the operator, and not as tom") == 1, (command, notes)
    assert "operator" not in read_notes("state", "members", CORRECTED, "--home", home)

    pathlib.Path("desk").mkdir(0o700)
    shutil.copy(home / "tom.jwe", "desk")
    assert "operator" not in read_notes("state", "members", CORRECTED, "--wallet", "tom", "--home", "desk",
                                        "--node", usual_register.api)
    assert {read["wallet"] for read in usual_register.get("/v1/reads")["reads"]} > {"operator"}
