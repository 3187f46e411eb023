# SPDX-License-Identifier: Apache-2.0
"""Reads what ctest, GoogleTest and cmake/cpu_time say about the tests of a build."""
import collections
import dataclasses
import json
import subprocess
from pathlib import Path
from xml.etree import ElementTree

FIRST_TIER = {"unit", "first"}


@dataclasses.dataclass(frozen=True)
class Test:
    name: str
    command: list[str]  # without cmake/cpu_time and its two arguments
    labels: set[str]

    def runs_file(self, path: str) -> bool:
        """`path` is relative to the root.  A command has the absolute path of a file, or only its end."""
        return any("/" in word and (word.endswith(f"/{path}") or f"/{path}".endswith(f"/{word}"))
                   for word in self.command)


def list_tests(build: Path) -> list[Test]:
    listed = subprocess.check_output(["ctest", "--test-dir", build, "--show-only=json-v1"])
    return [Test(test["name"], test["command"][3:],
                 next(set(one["value"]) for one in test["properties"] if one["name"] == "LABELS"))
            for test in json.loads(listed)["tests"]]


def match_names(names: list[str]) -> str:
    """Returns the argument of `ctest -R`."""
    return f"^({'|'.join(names)})$"


def read_seconds(file: Path) -> dict[str, float]:
    """Returns the processor time of the last run of each name."""
    lines = (line.split(" ", 2) for line in (file.read_text().splitlines() if file.exists() else ()))
    return {words[2]: sum(float(number.replace(",", ".")) for number in words[:2])
            for words in lines if len(words) == 3 and words[0][:1].isdigit()}  # the shell also notes signals there


@dataclasses.dataclass
class Results:
    counts: collections.Counter[str] = dataclasses.field(default_factory=collections.Counter)
    failures: dict[str, str] = dataclasses.field(default_factory=dict)  # the output of each test that has failed

    def add(self, name: str, has_passed: bool, output: str = "") -> None:
        self.counts["passed" if has_passed else "failed"] += 1
        if not has_passed:
            self.failures[name] = output

    def add_report(self, junit: Path, cases: Path) -> None:
        """If a test with GoogleTest has passed, each of its cases counts."""
        for test in ElementTree.parse(junit).iter("testcase"):
            name, skipped = test.attrib["name"], test.find("skipped")
            listed = cases / f"{name}.json"
            if skipped is not None and skipped.attrib["message"].startswith("SKIP_RETURN_CODE"):
                self.counts["skipped"] += 1
            elif test.attrib["status"] == "run" and listed.exists():
                self.counts.update("skipped" if case["result"] == "SKIPPED" else "passed"
                                   for suite in json.loads(listed.read_text())["testsuites"]
                                   for case in suite["testsuite"])
            else:
                self.add(name, test.attrib["status"] == "run", test.findtext("system-out", ""))
