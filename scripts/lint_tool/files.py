# SPDX-License-Identifier: Apache-2.0
"""Finds the source files.  It needs no Git, so it also works in an unpacked archive."""
import fnmatch
import re
from collections.abc import Iterator
from pathlib import Path

TOOL = Path(__file__).resolve().parent
ROOT = TOOL.parents[1]
OLDER_FILES = TOOL / "older_files.txt"
GENERATED = "/clients/js/types"
LANGUAGES = {".c": "c", ".cpp": "c", ".hpp": "c", ".h": "c", ".py": "python", ".pyi": "python",
             ".sh": "shell", ".bash": "shell",
             **dict.fromkeys([".js", ".cjs", ".mjs", ".jsx", ".ts", ".cts", ".mts", ".tsx"], "javascript")}
INTERPRETERS = {b"bash": "shell", b"sh": "shell", b"python": "python"}


def read_list(path: Path) -> list[str]:
    return [line for line in path.read_text().splitlines() if line and not line.startswith("#")]


def language_of(path: str) -> str | None:
    if language := LANGUAGES.get(Path(path).suffix):
        return language
    with open(ROOT / path, "rb") as file:
        match = re.match(rb"#!.*\b(bash|sh|python)3?\b", file.readline(200))
    return INTERPRETERS[match[1]] if match else None


def is_test(path: str) -> bool:
    return not {"test", "tests"}.isdisjoint(Path(path).parts[:-1])


def _walk(folder: Path, ignored: list[str]) -> Iterator[str]:
    for entry in sorted(folder.iterdir()):
        path = str(entry.relative_to(ROOT))
        if entry.is_symlink() or any(fnmatch.fnmatch(f"/{path}" if "/" in pattern else entry.name, pattern)
                                     for pattern in ignored):
            continue
        yield from _walk(entry, ignored) if entry.is_dir() else [path]


def find_files() -> list[str]:
    """Returns the files that .gitignore does not name, without generated ones."""
    return list(_walk(ROOT, [".git", GENERATED, *(pattern.rstrip("/") for pattern in read_list(ROOT / ".gitignore"))]))


def find_missing_files() -> list[str]:
    """Returns the entries in the list of older files that do not exist."""
    return [path for path in read_list(OLDER_FILES) if not (ROOT / path).is_file()]
