# SPDX-License-Identifier: Apache-2.0
"""Runs a tool, and takes the findings from its output."""
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

from .files import ROOT

BUILD = ROOT / "build/lint"


def run(*command: str | Path, folder: Path = ROOT) -> str:
    """Returns the output if the command fails, and otherwise an empty text."""
    result = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    return result.stdout or f"{command[0]} has ended with status {result.returncode}.\n" if result.returncode else ""


def keep_findings(output: str, start: str, counts: Callable[[str], bool]) -> str:
    """Splits the output at the lines that match `start`, and returns the findings that count.  Output without any
    finding is returned whole, because then the tool itself has failed."""
    findings = re.split(f"^(?={start})", output, flags=re.MULTILINE)[1:]
    return "".join(filter(counts, findings)) if findings else output
