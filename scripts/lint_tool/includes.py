# SPDX-License-Identifier: Apache-2.0
"""Compiles each changed file alone, without precompiled headers.  That finds a missing include, which the other files
of a unit hide."""
import os
import subprocess

from .clang import check_each, find_flags, run_unless_passed
from .files import ROOT

PROGRAM = "/usr/bin/clang++-22"
COMMITTED_FILES = 24  # Each takes several seconds.


def _list_files(*command: str) -> list[str]:
    output = subprocess.run(["git", *command], cwd=ROOT, stdout=subprocess.PIPE, check=True).stdout
    return [path for path in os.fsdecode(output).split("\0") if path]


def find_changed_files(paths: list[str]) -> list[str]:
    """Returns those that are not committed, and those that were committed last.  Without Git, none has changed."""
    if not (ROOT / ".git").exists():
        return []
    known = set(paths)
    committed = dict.fromkeys(_list_files("log", "-z", "--max-count=100", "--format=", "--name-only"))
    changed = {*[path for path in committed if path in known][:COMMITTED_FILES],
               *_list_files("diff", "-z", "--name-only", "HEAD"),
               *_list_files("ls-files", "-z", "--others", "--exclude-standard")}
    return [path for path in paths if path in changed]


def _check_file(path: str) -> str:
    language = "c" if path.endswith(".c") else "c++"
    return run_unless_passed([PROGRAM, "-fsyntax-only", "-x", language, str(ROOT / path), *find_flags([path])])


def check(paths: list[str]) -> str:
    return check_each(_check_file, paths, paths)
