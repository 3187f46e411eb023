# SPDX-License-Identifier: Apache-2.0
"""Finds the tests that changed files can affect.

A change of the program can affect any test with nodes, so the first tier stands in for these."""
import functools
import re
import subprocess
from collections.abc import Callable, Iterable
from pathlib import Path

from .ctest import FIRST_TIER, Test

# The tests for paths that match a pattern, besides those that use the file by its name.  Each word of a value is a
# pattern for the names of tests, or one of the labels `unit` and `first`.
TESTS_BY_PATH = {
    r"(src|programs|tests)/.*[.][ch]pp|web/src/.*": "tidy",
    r".*_test[.]cpp|tests/.*[.](py|toml)": "security_tables",
    r"(src/(?!testing/)|programs/jotchain/)(?!.*_(test|fixture)[.]).*": "first reference_pages",
    r"src/(foundation|protocol|language)/(?!.*_(test|fixture)[.]).*": "vectors template_.* contract_gas_.*",
    r"src/testing/sim/.*|programs/sim/.*": "sim_short",
    r"tests/finality/.*(?<![.]md)": "finality_model",
    r"(.*/)?CMakeLists[.]txt|CMakePresets[.]json|.*[.]cmake|cmake/.*|contracts/.*|programs/jotc/.*": "unit first",
    r"tests/(keys|contracts|oisc)/.*|tests/[^/]*[.][ch]pp|tests/support/[^/]*[.]hpp": "unit",
    r"tests/vectors/.*|tests/second_client/.*": ".*vectors difficulty_oracle",
    r"tests/released/[0-9a-f]+/.*": "released_.*",
    r"web/.*(?<![.]md)": "web_test translations page_bundle page_shows",
    r"clients/js/.*(?<![.]md)": "client_js client_js_vectors client_js_types web_test",
    r"clients/python/.*(?<![.]md)": "client_python client_python_vectors",
    r".*[.]md": "document_links reference_pages release_numbers",
}
RECENT_COMMITS = 30  # One push has several commits, and CI runs only for the last one.
EDITED_TESTS_MAX = 4  # for the commits before the last one, so that CI keeps its time
INCLUDE = re.compile(r'^#include "(\w+)/', re.MULTILINE)


def _list_files(*arguments: str) -> list[str]:
    return [path for path in subprocess.check_output(["git", *arguments], text=True).split("\0") if path]


def find_changed_files(commit: str) -> list[str]:
    """Returns the files that differ from the commit, including new and deleted ones."""
    return sorted({*_list_files("diff", "-z", "--name-only", "--no-renames", commit, "--"),
                   *_list_files("ls-files", "-z", "--others", "--exclude-standard")})


def find_unreleased_files() -> list[str] | None:
    """Returns the files that differ from the last release, or None if Git does not know the releases."""
    releases = [path.parent.name for path in Path("tests/released").glob("*/files.tar.xz")]
    assert releases, "tests/released has no release"
    newest = subprocess.run(["git", "rev-list", "--max-count=1", *releases, "--"], capture_output=True, text=True)
    return None if newest.returncode else find_changed_files(newest.stdout.strip())


def list_recent_changes() -> list[list[str]]:
    """Returns the files of each recent commit, the newest first.  Those that are not committed count with the last."""
    if not Path(".git").exists():
        return []
    commits = subprocess.check_output(["git", "rev-list", f"--max-count={RECENT_COMMITS}", "HEAD"], text=True).split()
    changes = [_list_files("diff-tree", "-z", "-r", "--name-only", "--no-commit-id", commit) for commit in commits]
    return [changes[0] + find_changed_files("HEAD"), *changes[1:]]


def find_edited_tests(tests: list[Test], changes: list[list[str]]) -> list[str]:
    """Returns the tests whose own file the last commit changes.  If these are few, it adds those of earlier commits."""
    by_commit = [[test.name for test in tests if any(map(test.runs_file, paths))] for paths in changes]
    names = dict.fromkeys(name for of_commit in by_commit for name in of_commit)
    return list(names)[:max(EDITED_TESTS_MAX, len(by_commit[0]))] if changes else []


def _add_users(start: Iterable[str], find_users: Callable[[str], Iterable[str]]) -> set[str]:
    """Returns `start` with all that uses it, also indirectly."""
    found, waiting = set(start), list(start)
    while waiting:
        users = set(find_users(waiting.pop())) - found
        found |= users
        waiting += users
    return found


@functools.cache
def _read_includes() -> dict[str, set[str]]:
    """Returns the modules that each C++ file includes."""
    files = [*Path("src").rglob("*.[ch]pp"), *Path("tests").glob("*/*_test.cpp")]
    return {str(file): set(INCLUDE.findall(file.read_text())) for file in files}


def _find_unit_tests(path: str) -> set[str]:
    """Returns the files with the unit tests of its module, and of all that depend on it."""
    def module_of(file: str) -> str:
        return file.split("/")[2]

    if not re.fullmatch(r"src/\w+/\w+/.*(?<!_test[.]cpp)", path):
        return set()
    includes = _read_includes()
    tests = {file for file in includes if file.endswith("_test.cpp")}
    modules = _add_users([module_of(path)], lambda used: (
        module_of(file) for file in includes.keys() - tests if used in includes[file]))
    return {file for file in tests if includes[file] & modules}


@functools.cache
def _read_scripts() -> dict[str, str]:
    files = [file for folder in ("tests", "scripts") for pattern in ("*.py", "*.js", "*_test.cpp")
             for file in Path(folder).rglob(pattern) if "node_modules" not in file.parts]
    return {str(file): file.read_text() for file in files if file != Path("tests/modules/test_selection_test.py")}


def _find_users(path: str) -> list[str]:
    """Returns the scripts that import the file, or have its name at the end of a string."""
    file = Path(path)
    patterns = [rf"""["/]{re.escape(file.name if file.suffix else path)}\""""]
    if file.suffix == ".py" and not path.startswith("clients/"):
        patterns.append(rf"^\s*(from [\w.]*\b{file.stem} |from \w+ import {file.stem}$|import {file.stem}\b)")
    if file.suffix == ".c":
        patterns.append(f'"{file.stem}"')
    used = re.compile("|".join(patterns), re.MULTILINE)
    return [script for script, text in _read_scripts().items() if file.stem in text and used.search(text)]


def find_affected_tests(paths: list[str], tests: list[Test]) -> list[Test]:
    files = _add_users(paths, _find_users).union(*map(_find_unit_tests, paths))
    words = {word for pattern, text in TESTS_BY_PATH.items() if any(re.fullmatch(pattern, path) for path in paths)
             for word in text.split()}
    return [test for test in tests if test.labels & words & FIRST_TIER or any(map(test.runs_file, files))
            or any(re.fullmatch(word, test.name) for word in words)]
