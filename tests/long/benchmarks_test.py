"""Each benchmark runs at a tiny size, and prints its figures.  No case checks a time."""
import os
import pathlib
import re
import subprocess

import pytest

from harness import JOTCHAIN, TESTS

SCRIPT = TESTS.parent / "scripts/bench"
FILE_BY_PART = dict(line.split() for line in subprocess.check_output([SCRIPT, "--list"], text=True).splitlines())
# For each part, the beginnings of some rows of its result, and how many figures follow.
ROWS = {
    "check-page": {"slowest withdrawal, s": 1, "slowest suspension, s": 1},
    "crowd": {"enrolments within a second, %": 1, "grids: cores of the node": 1},
    "difficulty": {"300 s": 5, "100 s": 5},
    "files": {"MB per second": 3},
    "key-sizes": {"lone write, ms": 3, "import, ms": 3},
    "million": {"heap of a reader, MiB": 3, "joining as a reader, s": 3, "heap after that start, MiB": 1},
    "peers": {"one write until final on all nodes, median, ms": 2, "writes per second, tuned": 2,
              "writes per second, defaults with the read model": 2, "most heap of a node under that load, MiB": 2,
              "disk per transaction at 5 per second, bytes": 2},
    "ports": {"ADD": 5, "PUT": 5},
    "register": {"import, s": 7, "changes, s": 7, "statement, s": 5, "partial, s": 5},
    "traces": {"short loops": 1, "random": 1},
    "tunnels": {"lone write until final, ms": 3, "file, MB per second": 3},
    "year": {"one edit, kB": 3, "new node, s": 3, "restore, s": 3},
}
FIGURE = r" +[-+]?\d[\d,.e+-]*( [s%])?"  # with its unit


def test_each_benchmark_is_a_part() -> None:
    """The helpers of the benchmarks are in subfolders."""
    files = {path.name for path in (TESTS.parent / "bench").iterdir() if path.is_file()}
    assert files - {"CMakeLists.txt", "README.md"} == set(FILE_BY_PART.values())
    assert ROWS.keys() == FILE_BY_PART.keys()


@pytest.mark.parametrize("part", FILE_BY_PART)
def test_a_part_prints_its_figures(part: str) -> None:
    env = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}  # as in a user's shell
    command = [SCRIPT, f"--{part}", "--tiny", "--build", pathlib.Path(JOTCHAIN).parent, "--before", JOTCHAIN]
    result = subprocess.run(command, env=env, stdout=subprocess.PIPE, text=True)
    print(result.stdout)
    assert result.returncode == 0
    for title, count in ROWS[part].items():
        assert re.search(rf"^ *{re.escape(title)}({FIGURE}){{{count}}}", result.stdout, re.MULTILINE), title
