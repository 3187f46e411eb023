#!/usr/bin/python3
"""Checks that the files and tests in docs/PROTOTYPE.md exist.

prototype_tested.py ROOT BUILD   prints rows without a test that are not **open**, names of files or tests
                                 that do not exist, and missing ids; exit status 1 if there are any
prototype_tested.py --self-test  creates each of these faults and must find it
"""
import json
import pathlib
import re
import subprocess
import sys
import tempfile

SERIES = {"R": "1-13 20-30 40-51 60-64 70-76 80-85 90-93 100-113", "B": "1-38", "C": "1-12"}
OPEN = "**open**"
FOLDERS = ("src/", "programs/", "contracts/", "docs/", "scripts/", "tests/", "web/", "bench/")


def known_ids():
    ids = []
    for letter, ranges in SERIES.items():
        for first, last in (part.split("-") for part in ranges.split()):
            ids += [f"{letter}{number:02}" for number in range(int(first), int(last) + 1)]
    return ids


def tests_of(build):
    """The names of all tests.  ctest runs in a temporary directory, because it writes a log, which would replace
    the one of the tests that are running."""
    with tempfile.TemporaryDirectory() as folder:
        tests = pathlib.Path(folder) / "CTestTestfile.cmake"
        tests.write_text(f'subdirs("{build.resolve()}")\n')
        result = subprocess.run(["ctest", "--show-only=json-v1"], cwd=folder, capture_output=True,
                                text=True, check=True)
    # The names begin with the test program.  GoogleTest appends the value of a parameter after `  #`.
    return {re.sub(r"^\w+_test/", "", test["name"].split("  #")[0])
            for test in json.loads(result.stdout)["tests"]}


def rows_of(page):
    """The line number and the cells of each row of a table, without the two lines of its header."""
    rows, inside = [], 0
    for number, line in enumerate(page.splitlines(), 1):
        inside = inside + 1 if line.startswith("|") else 0
        if inside > 2:
            cells = [cell.strip() for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
            rows.append((number, cells))
    return rows


def find_faults(page, tests, exists):
    out, seen = [], []
    for number, cells in rows_of(page):
        at = f"line {number}, {cells[0]}"
        named = re.findall(r"`([^`]+)`", cells[-1])
        out += [f"{at}: no such test: {name}" for name in named if name not in tests]
        if not named and OPEN not in cells[-1]:
            out.append(f"{at}: neither a test nor {OPEN}")
        out += [f"{at}: no such file: {path}" for cell in cells[1:-1]
                for path in re.findall(r"`([^`]+)`", cell)
                if path.startswith(FOLDERS) and not exists(path)]
        if re.fullmatch(r"[A-Z]\d+", cells[0]):
            seen.append(cells[0])
    wanted = known_ids()
    out += [f"{name} is missing" for name in wanted if name not in seen]
    out += [f"{name} is not a known id" for name in seen if name not in wanted]
    out += [f"{name} appears twice" for name in sorted(set(seen)) if seen.count(name) > 1]
    return out


def self_test():
    def page(change=lambda row: row, leave=()):
        rows = [f"| {name} | asked | `src/a.cpp` | `Suite.a_test` |" for name in known_ids()
                if name not in leave]
        rows[3] = change(rows[3])
        return "\n".join(["words", "", "| id | what | where | test |", "|---|---|---|---|", *rows])

    def found(text):
        return find_faults(text, {"Suite.a_test"}, lambda path: path == "src/a.cpp")

    assert len(known_ids()) == 72 + 38 + 12
    assert found(page()) == []
    assert found(page(lambda row: row.replace("`Suite.a_test`", OPEN))) == []
    faults = [
        (page(lambda row: row.replace("a_test", "b_test")), "no such test: Suite.b_test"),
        (page(lambda row: row.replace("`Suite.a_test`", "by reading")), "neither a test"),
        (page(lambda row: row.replace("a.cpp", "b.cpp")), "no such file: src/b.cpp"),
        (page(leave=["B07"]), "B07 is missing"),
        (page(leave=["C12"]), "C12 is missing"),
        (page(lambda row: row.replace("R04", "R19")), "R19 is not a known id"),
        (page(lambda row: row + "\n" + row), "R04 appears twice")]
    for text, words in faults:
        assert any(words in line for line in found(text)), (words, found(text))
    print(f"{len(faults)} faults created, {len(faults)} found")


if sys.argv[1:] == ["--self-test"]:
    self_test()
    sys.exit()
root, build = map(pathlib.Path, sys.argv[1:])
text = (root / "docs/PROTOTYPE.md").read_text()
known = tests_of(build)
wrong = find_faults(text, known, lambda path: (root / path).exists())
for line in wrong:
    print(line)
open_rows = [cells[0] for _, cells in rows_of(text) if OPEN in cells[-1]]
print(f"{len(rows_of(text))} rows, {len(open_rows)} of them open; {len(known)} tests")
sys.exit(bool(wrong))
