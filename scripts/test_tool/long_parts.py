# SPDX-License-Identifier: Apache-2.0
"""The parts of `scripts/test --long`: what needs another system or a long build, and further cases of other tests."""
import os
import sys
from collections.abc import Callable

from .run import Run
from .tiers import SHARE_LABELS, configure_release, run_fuzz_tests, select

Part = Callable[[Run, int], None]  # takes the factor
BUILT_RELEASES = ["62f6275", "347afac"]  # for server_releases, and for the tests with the last release


def test_label(label: str) -> Part:
    def run_part(run: Run, factor: int) -> None:
        build = configure_release(run, factor)
        run.build(build, "second_tier")
        run.test(f"tests with the label {label}", build, select(build, label))
    return run_part


def test_systems(run: Run, factor: int) -> None:
    run.install("--firefox")
    run.install("--bench")
    test_label("long")(run, factor)


def test_with_gcc(run: Run, _: int) -> None:
    run.install("--first-tier")
    build = run.configure("gcc")
    run.build(build, "all")
    run.test("unit tests with g++", build, select(build, "unit"))


def sanitize(preset: str) -> Part:
    def run_part(run: Run, _: int) -> None:
        run.check(f"tests with {preset}", "scripts/sanitize", preset)
    return run_part


def run_shares(run: Run, _: int) -> None:
    build = configure_release(run)
    run.build(build, "second_tier")
    run.test("all shares", build, select(build, *SHARE_LABELS))


def build_releases(run: Run, _: int) -> None:
    """The packages stay in a cache, so an interrupted run goes on with the next one."""
    for release in BUILT_RELEASES:
        run.check(f"package of release {release}", "env", "PYTHONPATH=tests/support", sys.executable, "-Bc",
                  f"from releases.packages import build_old_package; build_old_package('{release}')", skip_code=77)


def compile_alone(*folders: str) -> Part:
    def run_part(run: Run, _: int) -> None:
        run.install("--tests")
        build = run.configure("dev", "-DJOT_BENCH=ON")
        run.check("each file alone", "cmake", "--build", build, "--target", *(f"{folder}all" for folder in folders),
                  "--", "-k", 0)
    return run_part


def fuzz_and_analyze(run: Run, factor: int) -> None:
    run_fuzz_tests(run, 60 * factor, [])
    run.check("analyzer", "scripts/lint", "--only=analyzer")


def run_clang_tidy(run: Run, _: int) -> None:
    run.check("clang-tidy", "scripts/lint", "--only=clang-tidy")


def reproduce_release(run: Run, _: int) -> None:
    run.check("two builds", "scripts/reproduce")


def test_arm64(run: Run, _: int) -> None:
    if os.uname().machine == "x86_64":
        run.check("arm64", "scripts/arm64")


PARTS: dict[str, Part] = {
    "unit-tests": test_with_gcc,
    "asan": sanitize("asan"),
    "tsan": sanitize("tsan"),
    "shares": run_shares,
    "more-cases": test_label("more_cases"),
    "simulations": test_label("simulation"),
    "finality": test_label("finality"),
    "lives": test_label("lives"),
    "reproduce": reproduce_release,
    "old-packages": build_releases,
    "systems": test_systems,
    "clang-tidy": run_clang_tidy,
    "fuzzing": fuzz_and_analyze,
    "alone-1": compile_alone("src/foundation/", "src/protocol/", "src/language/", "src/core/"),
    "alone-2": compile_alone("src/platform/", "src/services/", "src/tasks/"),
    "alone-3": compile_alone(""),
    "arm64": test_arm64,
}
