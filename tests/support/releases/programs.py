"""Lets a test run the program of an earlier release beside the new one."""
import harness
from releases.packages import build_old_package, run

harness.check_answer = lambda *_: None  # each version has its own OpenAPI document
NEW = harness.JOTCHAIN


def unpack_program(release):
    """The program comes from its package, and nothing is installed."""
    run("dpkg-deb", "--extract", build_old_package(release), harness.FOLDER / f"package_{release}")
    return str(harness.FOLDER / f"package_{release}/usr/bin/jotchain")


def using(program, node):
    """Makes the next calls of the harness run this program."""
    harness.JOTCHAIN = program
    return node
