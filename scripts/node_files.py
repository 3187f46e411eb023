# SPDX-License-Identifier: Apache-2.0
"""Reads the table of the files of a data directory, for the manual and for the tests."""
import re
from pathlib import Path, PurePosixPath
from typing import NamedTuple

SOURCE = Path(__file__).resolve().parents[1] / "src/platform/store/node_files.def"


class NodeFile(NamedTuple):
    names: str
    secrecy: str
    copying: str
    after_restore: str
    on_full_disk: str
    content: str

    def fits(self, file: str) -> bool:
        """`file` is relative to the data directory."""
        folder = file.partition("/")[0] if "/" in file else ""
        return any(PurePosixPath("/", folder if name.endswith("/") else file).match("/" + name)
                   for name in self.names.split())


NODE_FILES = [NodeFile(*columns) for columns in
              re.findall(r'^NODE_FILE\("(.*?)",' + r"\s+(\w+)," * 4 + r'\s+"(.*)"\)$', SOURCE.read_text(), re.M)]


def find_row(file: str) -> NodeFile | None:
    return next((row for row in NODE_FILES if row.fits(file)), None)
