# SPDX-License-Identifier: Apache-2.0
"""Runs a tool of clang with the flags of the build.  That takes long, so a command that has passed is skipped until it
changes, or a file that it reads, or the rules.  As with ccache, all checkouts share that."""
import concurrent.futures
import functools
import hashlib
import json
import os
import re
import shlex
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import TypeVar

from .files import ROOT, TOOL
from .processes import BUILD, run

PASSED = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "jotchain/lint"
Job = TypeVar("Job")


@functools.cache
def _read_commands() -> dict[str, str]:
    return {entry["file"]: entry["command"] for entry in json.loads((BUILD / "compile_commands.json").read_text())}


def find_flags(paths: list[str]) -> list[str]:
    """Returns the flags that any of these files needs.  A file that CMake does not compile, such as a header, needs
    those of the source with the most similar path."""
    commands, flags = _read_commands(), [f"-I{ROOT}", "-w"]  # -w leaves warnings to the build
    for path in (str(ROOT / path) for path in paths if not path.endswith(".c")):
        if path not in commands:
            path = max((len(os.path.commonprefix([source, path])), source) for source in commands)[1]
        words = shlex.split(commands[path].replace("-isystem ", "-isystem"))
        flags += (word for word in words if re.match("-(D|I|isystem|std=|-gcc-install-dir=)", word))
    return list(dict.fromkeys(flags))


@functools.cache
def hash_file(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest() if path.exists() else ""


def _hash_values(*values: object) -> str:
    return hashlib.sha256(repr(values).replace(str(ROOT), "").encode()).hexdigest()


def _hash_inputs(program: str, included: list[str]) -> str:
    rules = [".clang-tidy", *map(str, sorted(TOOL.glob("*.py")))]
    return _hash_values(*(hash_file(ROOT / path) for path in (program, *rules, *included)))


def _read_included(dependencies: Path) -> list[str]:
    """`dependencies` is a rule for make, which clang has written."""
    return [path.removeprefix(f"{ROOT}/") for path in shlex.split(dependencies.read_text().replace("\\\n", " "))[1:]]


def run_unless_passed(command: list[str], keep: Callable[[str], str] = str) -> str:
    """Returns the findings, which `keep` takes from the output.  The command must end with flags for the compiler."""
    name = _hash_values(command)
    stamp, dependencies = PASSED / name, BUILD / f"{name}.d"
    passed, *included = stamp.read_text().split("\n") if stamp.exists() else [""]
    if passed == _hash_inputs(command[0], included):
        return ""
    findings = keep(run(*command, f"-Wp,-MD,{dependencies}"))
    if not findings:
        included = _read_included(dependencies)
        PASSED.mkdir(parents=True, exist_ok=True)
        stamp.write_text("\n".join([_hash_inputs(command[0], included), *included]))
    dependencies.unlink(missing_ok=True)
    return findings


def check_each(check: Callable[[Job], str], jobs: Iterable[Job], paths: list[str]) -> str:
    """Runs the jobs on all cores.  `paths` are the files that they check."""
    if failure := run("cmake", "--preset", "lint"):
        return failure
    for path in paths:
        hash_file(ROOT / path)  # so that a change during the run does not count as checked
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return "".join(pool.map(check, jobs))
