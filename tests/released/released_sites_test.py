"""A faculty with two sites, in its second year, gives the same answers at both, and from each kind of backup.  Its
check page and its sessions go on.  released_own_computer.spec.js uses its button."""
import pathlib

import pytest

from harness import Node, fetch, use_private_network, wait_for, wait_until_idle
from releases.fixtures import Facts, Recorded, find_beside, make_fixture
from releases.recorded import check_answers, contains, run_certificate_script
from releases.register import restore, restore_with_sheet
from releases.sites import start_sites, wait_for_check_page
from signin import request

recorded = make_fixture("sites")
use_private_network()  # the API has the port of the recording


def check_both(first: Node, second: Node, facts: Facts) -> None:
    start_sites(first, second, is_mining=False)
    for node in first, second:
        assert node.head() == facts["head"] and node.status()["storage"]["repairs"] == 0 and not node.event("damaged")
        check_answers(node, facts["answers"])


def download_site(node: Node) -> pathlib.Path:
    """Returns a folder with what the node serves of its files."""
    (folder := pathlib.Path("served")).mkdir(exist_ok=True)
    for file in folder.iterdir():
        file.unlink()
    for file in (node.home / "site").glob("*.j*"):
        status, content = fetch(f"{node.api}/check/{file.name}")
        if status == 200:
            (folder / file.name).write_bytes(content)
    return folder


def test_both_sites_give_the_same_answers(recorded: Recorded) -> None:
    first, facts = recorded
    check_both(first, find_beside(first, "second"), facts)
    students = request(first, "/v1/private/students", facts["session"])
    assert "Zoë Ünal" in str(students["private"]) and "Tom Berg" not in str(students)


@pytest.mark.parametrize("backup", ["backup", "download", "place"])
def test_each_kind_of_backup_restores_the_first_site(recorded: Recorded, backup: str) -> None:
    first, facts = recorded
    restored = (restore if backup == "backup" else restore_with_sheet)(first, backup)
    assert restored.start("--member", "--alone", mine=False).records("results").keys() >= {'["C5","S2",1]'}
    restored.kill()
    check_both(restored, find_beside(first, "second"), facts)


def test_the_year_goes_on_and_the_check_page_follows(recorded: Recorded) -> None:
    first, facts = recorded
    start_sites(first, second := find_beside(first, "second"))
    wait_for_check_page(first)
    assert b"<html" in fetch(f"{first.api}/check/")[1]
    shown = run_certificate_script("show", ".", download_site(first))
    assert shown["verdict"] == "genuine" and contains(shown, facts["transcript"]), shown

    first.cli("submit", "--final", "update_result", "course=C5", "student=S1", "attempt=1", "grade=1.3",
              "reason=Counted again")
    wait_until_idle([first, second])
    wait_for("the grade", lambda: "1.3" in second.cli("state", "results", '["C5","S1",1]'))
    wait_for("the verdict", lambda: run_certificate_script("show", ".", download_site(first))["verdict"] == "outdated")
    assert len(second.records("study_terms")) == 3
