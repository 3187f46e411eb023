# SPDX-License-Identifier: Apache-2.0
"""`scripts/test --changed`: the linters for the changed files, and their tests on the program of the first tier."""
import concurrent.futures
import textwrap
from pathlib import Path

from lint_tool.linters import LINTERS

from .changes import find_affected_tests
from .ctest import FIRST_TIER, Test, list_tests
from .run import Run
from .tiers import configure_demo

SECOND_TIER_MAX = 6  # more tests would not fit into the budget


def choose_tests(affected: list[Test], paths: list[str]) -> list[Test]:
    """Leaves out the tests of the packages and of --long, which need another build.  If too many tests of the second
    tier are affected, only those run whose own file has changed."""
    first = [test for test in affected if test.labels & FIRST_TIER]
    second = [test for test in affected if not test.labels & {*FIRST_TIER, "package", "long"}]
    if len(second) > SECOND_TIER_MAX:
        second = [test for test in second if any(map(test.runs_file, paths))]
    return first + second


def run_changed(run: Run, paths: list[str]) -> None:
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
