# SPDX-License-Identifier: Apache-2.0
"""The command line.  scripts/test reads the last line of the output."""
import argparse
import subprocess
from pathlib import Path

from .files import OLDER_FILES, ROOT, find_files, find_missing_files, is_test, language_of, read_list
from .includes import find_changed_files
from .linters import LINTERS
from .processes import BUILD

LIST = OLDER_FILES.relative_to(ROOT)


def _parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=f"Runs the linters on all source files that {LIST} does not name. "
                                     "The type checkers mypy and tsc leave out tests. `includes` compiles C++ files "
                                     "alone, older ones too: those that PATH names, or else the uncommitted "
                                     "ones and those that were committed last.")
    parser.add_argument("paths", type=Path, nargs="*", metavar="PATH", help="check only these files or folders")
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--only", action="append", choices=LINTERS, help="run only this linter; can be repeated")
    choice.add_argument("--fast", action="store_const", dest="only", help="leave out the linters for C++",
                        const=[name for name, linter in LINTERS.items() if linter.is_fast])
    options = parser.parse_args()
    for path in options.paths:
        if not path.exists() or not path.resolve().is_relative_to(ROOT):
            parser.error(f"{path} is not a file or folder in {ROOT}.")
    return options


def main() -> int:
    options = _parse_options()
    if missing := find_missing_files():
        print(f"These files do not exist. Update {LIST}: give a moved file its new path, and remove a deleted one.",
              *missing, sep="\n  ")
        return 2
    names, failed = options.only or list(LINTERS), 0
    packages = "--fast-lint" if all(LINTERS[name].is_fast for name in names) else "--lint"
    if subprocess.run([ROOT / "scripts/setup", packages]).returncode:
        return 3
    BUILD.mkdir(parents=True, exist_ok=True)
    chosen = [path.resolve() for path in options.paths] or [ROOT]
    languages = {path: language_of(path) for path in find_files() if any(map((ROOT / path).is_relative_to, chosen))}
    older = set(read_list(OLDER_FILES))
    for named in (path.relative_to(ROOT) for path in chosen if path.is_file()):
        is_exempt = str(named) in older and not all(LINTERS[name].checks_changes for name in names)
        if is_exempt or not languages.get(str(named)):
            print(f"{named}: skipped by the linters for new files, because it is in {LIST} or none knows its language")
    for name in names:
        linter = LINTERS[name]
        paths = [path for path, language in languages.items()
                 if language == linter.language and (linter.checks_tests or not is_test(path))]
        if not linter.checks_changes:
            paths = [path for path in paths if path not in older]
        elif not options.paths:
            paths = find_changed_files(paths)
        findings = linter.check(paths) if paths else ""
        if findings:
            print(findings.rstrip())
            failed += 1
        print(f"{name}: {'FAILED' if findings else 'passed'} (files: {len(paths)})", flush=True)
    print(f"{failed} of {len(names)} linters failed")
    return 1 if failed else 0
