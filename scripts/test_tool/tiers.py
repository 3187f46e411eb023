# SPDX-License-Identifier: Apache-2.0
"""The first tier, and the second with its rotating share.  tests/tiers.cmake says which tests they have."""
import concurrent.futures
import os
import subprocess
import textwrap
from pathlib import Path

from .changes import find_edited_tests, find_unreleased_files, list_recent_changes
from .ctest import FIRST_TIER, list_tests
from .run import Run

SHARES = 6  # as in tests/tiers.cmake
SHARE_LABELS = {f"share_{number + 1}" for number in range(SHARES)}
# The fuzz tests of a share use the same modules, so that few must be built.  The next share has all others.
FUZZ_SHARES = [("assembler", "compiler", "image"), ("http", "statement"), ("ods", "sheet", "xlsx")]
# Minutes of processor time for the tests, on a slow machine.  Caches do not change these times.
FIRST_BUDGET, SECOND_BUDGET, SHARE_BUDGET = 10, 46, 16
NICE = "nice", "-n", "19"  # for work that gets the processor time which the tests leave


def find_share() -> int:
    """Returns the share of the last commit.  Successive commits have successive shares."""
    counted = subprocess.run(["git", "rev-list", "--count", "HEAD"], capture_output=True, text=True)
    return int(counted.stdout or 0) % SHARES + 1


def list_fuzz_tests(share: int) -> list[str]:
    present = {path.name.removesuffix("_fuzz.cpp") for path in Path("tests/fuzz").glob("*_fuzz.cpp")}
    shares = [*FUZZ_SHARES, present.difference(*FUZZ_SHARES)]
    return sorted(shares[share - 1]) if share <= len(shares) else []


def choose_files_for_clang_tidy() -> list[str]:
    """Returns the C++ files that differ from the last release, or the whole checkout if its rules differ."""
    changed = find_unreleased_files()
    if changed is None or ".clang-tidy" in changed:
        return ["."]
    return [path for path in changed if path.endswith((".c", ".cpp", ".hpp")) and Path(path).exists()]


def select(build: Path, *labels: str) -> list[str]:
    return [test.name for test in list_tests(build) if test.labels.intersection(labels)]


def configure_demo(run: Run, *options: str) -> Path:
    run.install("--test-build")
    return run.configure("demo", "-DJOT_TESTS=ON", *options)


def configure_release(run: Run, factor: int | None = None) -> Path:
    """With a factor, the tests have the further cases of --long."""
    run.install("--tests")
    return run.configure("release", "-DJOT_TESTS=ON", "-DJOT_BENCH=ON", f"-DJOT_LONG_TESTS={'ON' if factor else 'OFF'}",
                         f"-DJOT_SEED_FACTOR={factor or 1}")


def run_first_tier(run: Run, packages: str, has_nodes: bool = True) -> None:
    """`packages` is an option of scripts/setup.  They are installed during the build."""
    build = configure_demo(run)
    with concurrent.futures.ThreadPoolExecutor() as threads:
        installed = threads.submit(run.install, packages)
        run.build(build, "first_tier")
        installed.result()
    seconds = run.test("first tier", build, select(build, *(FIRST_TIER if has_nodes else ["unit"])))
    run.note_budget("processor time of the tests of the first tier", sum(seconds.values()), FIRST_BUDGET)


def run_fuzz_tests(run: Run, seconds: int, names: list[str]) -> None:
    run.check("fuzzing", "scripts/fuzz", os.environ.get("JOT_FUZZ_SECONDS", seconds), *names)
    run.note_units(Path("build/fuzz"))


def run_second_tier(run: Run, share: int, has_fixed_tests: bool = True) -> None:
    """The fixed tests and the linters run for each commit."""
    os.environ.setdefault("JOT_FUZZ_SEED", "1")  # as for simulations, so that a failure can be repeated
    build, fuzzed = configure_release(run), list_fuzz_tests(share)
    always = select(build, "second") if has_fixed_tests else []
    rotating = select(build, f"share_{share}")
    edited = find_edited_tests([test for test in list_tests(build) if test.labels & SHARE_LABELS - {f"share_{share}"}],
                               list_recent_changes()) if has_fixed_tests else []
    run.build(build, "second_tier")

    def work_beside_the_tests() -> bool:
        if has_fixed_tests:
            run.check("fast linters", "scripts/lint", "--fast")
            run.check("includes", *NICE, "scripts/lint", "--only=includes")
            if paths := choose_files_for_clang_tidy():
                run.check("clang-tidy", *NICE, "scripts/lint", "--only=clang-tidy", *paths)
        return bool(fuzzed) and run.check("build for fuzzing", *NICE, "scripts/fuzz", "--build", *fuzzed)

    with concurrent.futures.ThreadPoolExecutor() as threads:
        can_fuzz = threads.submit(work_beside_the_tests)
        seconds = run.test("second tier", build, always + rotating + edited)
    if can_fuzz.result():
        run_fuzz_tests(run, 40, fuzzed)
    for what, names, budget in ("the second tier", always, SECOND_BUDGET), (f"share {share}", rotating, SHARE_BUDGET):
        if names:
            run.note_budget(f"processor time of the tests of {what}", sum(seconds.get(one, 0) for one in names), budget)
    run.notes += [f"== Share {share} of {SHARES} has run. `scripts/test --share {share}` repeats it.",
                  *textwrap.wrap(" ".join(sorted(rotating)), 120), "Fuzz tests: " + (" ".join(fuzzed) or "none")]
    if edited:
        run.notes += ["== These tests of other shares have run too, because their files have changed:",
                      *textwrap.wrap(" ".join(sorted(edited)), 120)]
