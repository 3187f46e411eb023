"""Compares a data directory with the table of src/platform/store/node_files.def."""
import os
import pathlib
import runpy

from harness import TESTS

_TABLE = runpy.run_path(str(TESTS.parent / "scripts/node_files.py"))
NODE_FILES, find_row = _TABLE["NODE_FILES"], _TABLE["find_row"]


def list_files(home: pathlib.Path) -> list[str]:
    return [os.path.relpath(f"{parent}/{name}", home) for parent, _, names in os.walk(home) for name in names]


def list_files_without_row(home: pathlib.Path) -> list[str]:
    return [name for name in list_files(home) if not find_row(name)]
