# SPDX-License-Identifier: Apache-2.0
"""`scripts/test --changed`: the linters for the changed files, and their tests on the program of the first tier."""
import concurrent.futures
import textwrap
from pathlib import Path

from lint_tool.linters import LINTERS

from .changes import find_affected_tests, find_changed_files
from .ctest import FIRST_TIER, Test, list_tests
from .run import Run
from .tiers import configure_demo

LATER_TESTS_MAX = 6  # of the second tier; more would not fit into the budget


def choose_tests(affected: list[Test], paths: list[str]) -> list[Test]:
    """The tests of the packages and of --long need another build.  Of many other ones, it takes the changed ones."""
    first = [test for test in affected if test.labels & FIRST_TIER]
    later = [test for test in affected if not test.labels & {*FIRST_TIER, "package", "long"}]
    if len(later) > LATER_TESTS_MAX:
        later = [test for test in later if any(map(test.names_file, paths))]
    return first + later


def run_changed(run: Run, commit: str) -> None:
    paths = find_changed_files(commit)
    if not paths:
        run.notes.append(f"No file differs from {commit}. To test the last commit, run: scripts/test --changed HEAD~")
        return
    build = configure_demo(run)
    affected = find_affected_tests(paths, list_tests(build))
    chosen = choose_tests(affected, paths)
    is_first_tier = all(test.labels & FIRST_TIER for test in chosen)
    run.install("--lint" if is_first_tier else "--tests")

    def lint() -> None:
        if present := [path for path in paths if Path(path).is_file()]:
            run.check("format", "scripts/format", "--check", *present)
            run.check("linters", "scripts/lint", *(f"--only={name}" for name in LINTERS if name != "analyzer"), "--",
                      *present)

    with concurrent.futures.ThreadPoolExecutor() as threads:
        linted = threads.submit(lint)
        if chosen:
            run.build(build, "first_tier" if is_first_tier else "all")
            run.test("affected tests", build, [test.name for test in chosen])
        linted.result()
    if left := sorted(test.name for test in affected if test not in chosen):
        run.notes += ["== The change can also affect these tests, which have not run:",
                      *textwrap.wrap(" ".join(left), 120)]
