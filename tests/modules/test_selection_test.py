"""Which tests CI and `scripts/test --changed` run, and how their results are counted.  JOT_BUILD names a build."""
import importlib
import json
import os
import pathlib
import re
import subprocess
import sys

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[2]
BUILD = pathlib.Path(os.environ.get("JOT_BUILD", ROOT / "build/demo")).resolve()
sys.path.insert(0, str(ROOT / "scripts"))
changed_tier, changes, ctest, long_parts, tiers = (
    importlib.import_module(f"test_tool.{name}")
    for name in ("changed_tier", "changes", "ctest", "long_parts", "tiers"))
TESTS = ctest.list_tests(BUILD)
SHARES = {f"share_{number}" for number in range(1, tiers.SHARES + 1)}
EACH_TIME = [test for test in TESTS if test.labels & {"unit", "first", "second"}]


@pytest.fixture(autouse=True)
def in_the_root(monkeypatch):
    monkeypatch.chdir(ROOT)


def choose(*paths):
    return {test.name for test in changed_tier.choose_tests(changes.find_affected_tests(paths, TESTS), paths)}


def test_only_the_folder_long_is_outside_ci():
    outside = [test for test in TESTS if test not in EACH_TIME and not test.labels & SHARES]
    in_folder = {path.stem.removesuffix("_test") for path in (ROOT / "tests/long").glob("*.py")}
    assert {test.name for test in outside} - {"bulk_work_long"} == in_folder
    assert {label for test in TESTS for label in test.labels if label.startswith("share_")} == SHARES


def test_each_fuzz_test_is_in_one_share():
    shared = [name for share in range(1, tiers.SHARES + 1) for name in tiers.list_fuzz_tests(share)]
    assert sorted(f"{name}_fuzz.cpp" for name in shared) == sorted(
        path.name for path in (ROOT / "tests/fuzz").glob("*_fuzz.cpp"))


def test_the_tests_of_threats_run_each_time():
    tagged = [str(path) for path in pathlib.Path("tests").rglob("*.py")
              if "node_modules" not in path.parts and re.search(r"^ *# Threat: ", path.read_text(), re.MULTILINE)]
    assert len(tagged) > 100
    scripts = [path.replace("pentest/attacks", "pentest/brief") for path in tagged]
    assert [path for path in scripts if not any(test.runs_file(path) for test in EACH_TIME)] == []


def test_the_tests_of_the_standards_run_each_time():
    tables = (ROOT / "docs/AUDITING.md").read_text().partition("## What the standards ask for")[2]
    cells = [line.split("|")[4] for line in tables.splitlines() if line.startswith("|")]
    named = {name for cell in cells for name in re.findall(r"`(\w+)`", cell)}
    assert "statement_falsified" in named
    assert named - {test.name for test in EACH_TIME} == set()


def test_a_source_affects_the_modules_above_it_and_the_first_tier():
    chosen = choose("src/tasks/tables/import.cpp")
    assert {"tables_test", "design_test", "lives_test", "import_export", "tidy"} <= chosen
    assert chosen.isdisjoint({"ledger_test", "vectors", "web_test"})
    assert {"ledger_test", "tables_test", "vectors"} <= choose("src/foundation/base/json.hpp")


def test_a_test_affects_only_itself():
    assert choose("tests/functional/cli/cli_usage.py") == {"cli_usage", "security_tables"}
    assert choose("tests/playwright/sharing.spec.js") == {"sharing"}
    assert choose("src/tasks/tables/import_test.cpp") == {"tables_test", "tidy", "security_tables"}


def test_a_helper_affects_those_that_use_it_through_others():
    affected = changes.find_affected_tests(["tests/support/restic_keys.py"], TESTS)
    assert "backups_copied" in {test.name for test in affected}  # through lone_server.py
    assert "store_power_cut" in choose("tests/support/shims/record_writes.c")


def test_a_page_affects_the_test_that_runs_its_commands():
    assert {"three_peers", "document_links"} <= choose("docs/THREE_PEERS.md")


def test_of_very_many_affected_tests_the_first_tier_runs():
    chosen = choose("tests/support/harness.py", "tests/functional/cli/cli_usage.py")
    assert {"import_export", "cli_usage"} <= chosen and "node_killed" not in chosen


def test_a_commit_runs_the_tests_of_the_shares_whose_own_files_it_changes():
    shared = [test for test in TESTS if test.labels & SHARES]
    specs = [str(path) for path in sorted(pathlib.Path("tests/playwright").glob("*.spec.js"))]
    last = ["tests/playwright/sharing.spec.js", "tests/support/harness.py", "tests/functional/cli/cli_usage.py"]
    assert changes.find_edited_tests(shared, [last]) == ["sharing"]
    assert len(changes.find_edited_tests(shared, [specs])) > changes.EDITED_TESTS_MAX
    with_earlier = changes.find_edited_tests(shared, [last, ["tests/playwright/inbox.spec.js"], specs])
    assert with_earlier[:2] == ["sharing", "inbox"] and len(with_earlier) == changes.EDITED_TESTS_MAX
    assert changes.find_edited_tests(shared, []) == []


def test_recent_changes_have_the_uncommitted_files_and_the_newest_commit_first(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert changes.list_recent_changes() == []
    subprocess.run(["git", "init", "--quiet"], check=True)
    for name in "first", "second", "third":
        pathlib.Path(name).write_text(name)
        subprocess.run(["git", "add", name], check=True)
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c",
                        "commit.gpgsign=false", "commit", "--quiet", "--message", name], check=True)
    pathlib.Path("new").touch()
    assert changes.list_recent_changes() == [["third", "new"], ["second"], []]  # a shallow clone begins like this too


def test_edited_sources_leave_their_units_and_stay_outside_while_there_is_room():
    one, other = "src/tasks/tables/import.cpp", "src/tasks/tables/import_test.cpp"
    many = [f"src/core/api/file_{number}.cpp" for number in range(changed_tier.ALONE_MAX)]
    cache = f"JOT_BENCH:BOOL=OFF\nJOT_EDITED:STRING={one}\n"
    assert changed_tier.choose_edited_sources([one, "src/tasks/tables/import.hpp", "README.md"], "") == [one]
    assert changed_tier.choose_edited_sources([other], cache) == [one, other]
    assert changed_tier.choose_edited_sources(many, cache) == sorted(many)
    assert changed_tier.choose_edited_sources([*many, other], cache) == [one]
    assert [test.name for test in changed_tier.find_own_tests(TESTS, [one, "README.md"])] == ["tables_test"]


def test_failures_skips_and_cases_are_counted(tmp_path):
    cases = {"testsuites": [{"testsuite": [{"result": "COMPLETED"}, {"result": "COMPLETED"}, {"result": "SKIPPED"}]}]}
    (tmp_path / "module.json").write_text(json.dumps(cases))
    (tmp_path / "CTestTestfile.cmake").write_text(f"""
        add_test(module true)
        add_test(absent no_such_program)
        add_test(skips "{ROOT}/cmake/cpu_time" times skips sh -c "exit 77")
        add_test(fails "{ROOT}/cmake/cpu_time" times fails sh -c "echo why >&2; exit 1")
        add_test(killed "{ROOT}/cmake/cpu_time" times killed sh -c "kill -9 $$")
        set_tests_properties(skips PROPERTIES SKIP_RETURN_CODE 77)""")
    subprocess.run(["ctest", "--output-junit", "junit.xml"], cwd=tmp_path, capture_output=True)
    results = ctest.Results()
    results.add_report(tmp_path / "junit.xml", tmp_path)
    assert results.counts == {"passed": 2, "skipped": 2, "failed": 3}
    assert results.failures.keys() == {"absent", "fails", "killed"} and results.failures["fails"] == "why\n"
    assert ctest.read_seconds(tmp_path / "times").keys() == {"skips", "fails", "killed"}


def test_a_release_that_cannot_be_built_here_is_skipped(tmp_path, monkeypatch):
    monkeypatch.setattr(long_parts, "BUILT_RELEASES", ["no_commit"])
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/support").symlink_to(ROOT / "tests/support")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    monkeypatch.setenv("JOT_TEST_BEGUN", "0")
    run = long_parts.Run()
    long_parts.build_releases(run, 1)
    run.check("crash", "sh", "-c", "exit 77")  # libFuzzer reports a crash with the code that means a skip elsewhere
    assert run.results.failures.keys() == {"crash"}
    assert run.results.counts["skipped"] == 1
    assert run.notes == ["package of release no_commit: skipped: the history does not contain the commit no_commit"]
