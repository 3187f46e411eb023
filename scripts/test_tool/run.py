# SPDX-License-Identifier: Apache-2.0
"""One run of scripts/test: its stages, and the report at its end."""
import dataclasses
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from pathlib import Path

from .ctest import Results, match_names, read_seconds

LOGS = Path("build/test")
CORES = len(os.sched_getaffinity(0))
TESTS_AT_ONCE = 10  # most tests with nodes wait for blocks
TIMES_SHOWN = 8
LINES_OF_FAILURE = 40


class BuildError(Exception):
    """Packages could not be installed, or the build has failed."""


@dataclasses.dataclass
class Stage:
    name: str
    seconds: float
    processor_seconds: float


def format_minutes(seconds: float) -> str:
    return "{:3}:{:02}".format(*divmod(round(seconds), 60))


def name_unit(source: str) -> str:
    joined = re.search(r"(\w+)[.]dir/Unity/unity_(\w+)_cxx", source)
    return f"{joined[1]} {joined[2]}".removesuffix(" 0") if joined else source.removeprefix(f"{Path.cwd()}/")


def name_processor() -> str:
    found = re.search(r"^model name\s*: (.*)", Path("/proc/cpuinfo").read_text(), re.MULTILINE)
    return found[1] if found else os.uname().machine


class Run:
    def __init__(self) -> None:
        self.results = Results()
        self.notes: list[str] = []  # for the end of the report
        self._begun = float(os.environ["JOT_TEST_BEGUN"])
        self._commands: dict[str, str] = {}  # that repeat a test or a check
        self._stages: list[Stage] = []
        self._budgets: list[str] = []
        self._unit_seconds: dict[str, float] = {}
        self._test_seconds: dict[str, float] = {}
        shutil.rmtree(LOGS, ignore_errors=True)
        LOGS.mkdir(parents=True)

    def _run_stage(self, name: str, *command: object, log: Path | None = None) -> int:
        """Returns the exit code."""
        print(f"== {name} ({time.time() - self._begun:.0f} s)")
        begun = time.monotonic()
        with open(log, "wb") if log else open(sys.stdout.fileno(), "wb", closefd=False) as output:
            process = subprocess.Popen([*map(str, command)], stdin=subprocess.DEVNULL, stdout=output, stderr=output)
            _, process.returncode, usage = os.wait4(process.pid, 0)
        self._stages.append(Stage(name, time.monotonic() - begun, usage.ru_utime + usage.ru_stime))
        return os.waitstatus_to_exitcode(process.returncode)

    def check(self, name: str, *command: object, skip_code: int | None = None) -> bool:
        """Runs a command that counts as one test, or as skipped if it exits with `skip_code`.  Another thread may call
        this beside the tests."""
        log = LOGS / f"{name.replace(' ', '_')}.txt"
        code = self._run_stage(name, *command, log=log)
        output = log.read_text(errors="replace")
        if code == skip_code:
            self.results.counts["skipped"] += 1
            self.notes.append(f"{name}: {output.strip()}")
        else:
            self.results.add(name, code == 0, output)
        self._commands[name] = f"{shlex.join(map(str, command))}  # {log} has the output"
        return code == 0

    def install(self, option: str) -> None:
        if self._run_stage(f"packages for {option.removeprefix('--')}", "scripts/setup", option) != 0:
            raise BuildError

    def configure(self, preset: str, *options: str) -> Path:
        if subprocess.run(["cmake", "--preset", preset, *options], stdout=subprocess.DEVNULL).returncode:
            raise BuildError
        return Path("build", preset)

    def build(self, build: Path, *targets: str) -> None:
        if self._run_stage(f"build of {build.name}", "cmake", "--build", build, "-j", CORES, "--target", *targets) != 0:
            raise BuildError
        self.note_units(build)

    def note_units(self, build: Path) -> None:
        self._unit_seconds |= {f"{build.name}: {name_unit(source)}": seconds
                               for source, seconds in read_seconds(build / "build_times.txt").items()}

    def test(self, name: str, build: Path, tests: list[str]) -> dict[str, float]:
        """Returns the processor time of each test."""
        times, cases, junit = build / "test_times.txt", build / "cases", (LOGS / f"{build.name}.xml").absolute()
        times.unlink(missing_ok=True)
        shutil.rmtree(cases, ignore_errors=True)
        failed = self.results.counts["failed"]
        has_passed = self._run_stage(name, "ctest", "--test-dir", build, "-R", match_names(tests), "-j", TESTS_AT_ONCE,
                                     "--no-tests=error", "--output-on-failure", "--output-junit", junit,
                                     "--test-output-truncation", "head") == 0
        if junit.exists():
            self.results.add_report(junit, cases)
        if not has_passed and self.results.counts["failed"] == failed:
            self.results.add(name, False, "ctest has failed, but names no test.")
        self._commands |= {test: f"ctest --test-dir {build} --output-on-failure -R '^{test}$'" for test in tests}
        seconds = read_seconds(times)
        self._test_seconds |= {f"{build.name}: {test}": used for test, used in seconds.items()}
        return seconds

    def note_budget(self, what: str, seconds: float, minutes: float) -> None:
        verdict = "  OVER THE BUDGET" if seconds > 60 * minutes else ""
        self._budgets.append(f"{format_minutes(seconds)} of {format_minutes(60 * minutes)}  {what}{verdict}")

    def report(self, command: str, budget_minutes: float | None) -> None:
        seconds, counts = time.time() - self._begun, self.results.counts
        for name, output in self.results.failures.items():  # again, because a long log is often cut in the middle
            lines = [line[:400] for line in output.splitlines() if not line.startswith('{"')]  # no log of a node
            print(f"--- {name}", *lines[-LINES_OF_FAILURE:], sep="\n")
        for what, times in ("units, in their last compilation,", self._unit_seconds), ("tests", self._test_seconds):
            lines = [f"{format_minutes(times[name])}  {name}" for name in sorted(times, key=times.__getitem__)[::-1]]
            file = LOGS / f"times_of_{what.partition(',')[0]}.txt"
            file.write_text("".join(f"{line}\n" for line in lines))
            if lines:
                print(f"== The {what} with the most processor time (minutes; {file} has all)", *lines[:TIMES_SHOWN],
                      sep="\n")
        print(f"== The stages, on {CORES} cores of {name_processor()} (minutes, and minutes of processor time)")
        for stage in self._stages:
            print(f"{format_minutes(stage.seconds)} {format_minutes(stage.processor_seconds)}  {stage.name}")
        print(f"{format_minutes(seconds)} {format_minutes(sum(one.processor_seconds for one in self._stages))}  in all")
        if budget_minutes:
            self.note_budget(command, seconds, budget_minutes)
        if self._budgets:
            print("== The budgets, for two cores of a Xeon at 2.0 GHz (minutes)", *self._budgets, sep="\n")
        for note in self.notes:
            print(note)
        for name in self.results.failures:
            print(f"FAILED: {name}. To repeat it: {self._commands.get(name, 'scripts/test')}")
        if counts["skipped"]:
            print(f"{counts['skipped']} skipped, because something that they need is missing")
        print(f"{counts['passed']} passed, {counts['failed']} failed")
