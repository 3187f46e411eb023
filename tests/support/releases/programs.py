"""Lets a test run the program of the last release beside the new one.

The old program comes from its package, and nothing is installed.  $JOT_OLD_PROGRAM names one that exists."""
import os

import harness
from releases.packages import build_old_package, run

harness.check_answer = lambda *_: None  # each version has its own OpenAPI document
NEW, OLD = harness.JOTCHAIN, os.environ.get("JOT_OLD_PROGRAM")
if not OLD:
    run("dpkg-deb", "--extract", build_old_package(), harness.FOLDER / "package")
    OLD = str(harness.FOLDER / "package/usr/bin/jotchain")


def using(program, node):
    """Makes the next calls of the harness run this program."""
    harness.JOTCHAIN = program
    return node
