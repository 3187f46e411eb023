# SPDX-License-Identifier: Apache-2.0
"""Runs clang-tidy on each file, headers included.  That takes seconds for each, so a file that has passed is skipped
until it changes, or a file that it includes, its flags or the rules.  As with ccache, all checkouts share that."""
import concurrent.futures
import functools
import hashlib
import json
import os
import re
import shlex
from pathlib import Path

from .files import ROOT
from .processes import BUILD, keep_findings, run

PROGRAM = "/usr/bin/clang-tidy-19"
PASSED = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "jotchain/clang-tidy"


def _find_flags(path: str, commands: dict[str, str]) -> list[str]:
    """A file that CMake does not compile, such as a header, gets the flags of the source with the most similar path."""
    if path.endswith(".c"):
        return []
    nearest = max(commands, key=lambda source: len(os.path.commonprefix([source, str(ROOT / path)])))
    words = shlex.split(commands[nearest])
    return [*words[1:words.index("-o")], f"-I{ROOT}"]


@functools.cache
def _hash_file(path: str) -> str:
    return hashlib.sha256(Path(path).read_bytes()).hexdigest() if os.path.exists(path) else ""


def _hash_inputs(command: list[str], included: list[str]) -> str:
    inputs = [PROGRAM, __file__, ".clang-tidy", *included]
    hashes = [_hash_file(str(ROOT / path)) for path in inputs]
    return hashlib.sha256(repr([command, hashes]).replace(str(ROOT), "").encode()).hexdigest()


def _read_included(dependencies: Path) -> list[str]:
    """`dependencies` is a rule for make, which clang has written."""
    return [path.removeprefix(f"{ROOT}/") for path in shlex.split(dependencies.read_text().replace("\\\n", " "))[1:]]


def _check_file(path: str, commands: dict[str, str]) -> str:
    stamp, dependencies = PASSED / f"{path}.txt", BUILD / f"passed/{path}.d"
    # -w leaves warnings to the compiler.
    command = [PROGRAM, "--quiet", "--header-filter=^$", str(ROOT / path), "--", *_find_flags(path, commands), "-w",
               f"-Wp,-MD,{dependencies}"]
    passed, *included = stamp.read_text().split("\n") if stamp.exists() else [""]
    if passed == _hash_inputs(command, included):
        return ""
    for file in stamp, dependencies:
        file.parent.mkdir(parents=True, exist_ok=True)
    _hash_file(str(ROOT / path))  # so that a change during the run does not count as checked
    # The analyzer follows calls into other files.  An error of the compiler counts anywhere, because it ends the check.
    findings = keep_findings(run(*command), r"(?:.+:\d+:\d+: )?error: ", lambda finding: bool(
        re.match(rf"{re.escape(str(ROOT / path))}:|error: |.*\[clang-diagnostic-error\]", finding)))
    if not findings:
        included = _read_included(dependencies)
        stamp.write_text("\n".join([_hash_inputs(command, included), *included]))
    return findings


def check(paths: list[str]) -> str:
    if failure := run("cmake", "--preset", "lint"):
        return failure
    commands = {entry["file"]: entry["command"] for entry in json.loads((BUILD / "compile_commands.json").read_text())}
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return "".join(pool.map(lambda path: _check_file(path, commands), paths))
