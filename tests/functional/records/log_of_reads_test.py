"""The log of reads has tasks and files, survives a kill and a restore, and reports what it cannot record."""
import json
import shutil

from harness import Node, fetch, wait_for
from releases.register import CORRECTED, WITH_FILE, restore, wait_until_readable


def list_reads(node: Node, key: str) -> dict[str, list[str]]:
    """Returns the columns of the reads that name this record, by way."""
    lines = node.cli("reads", "members", key, "--json").splitlines()
    reads = [json.loads(line) for line in lines if line.startswith("{")]
    return {read["way"]: read["columns"] for read in reads if read["keys"] == [key]}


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
