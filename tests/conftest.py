"""Connects pytest with the harness.  JOT_PROGRAM names the program; the default is that of scripts/test.

    JOT_PROGRAM=build/dev/jotchain /usr/bin/python3 -m pytest tests/functional/cli/submit_lists_test.py -k refusal
"""
import os
import pathlib
import sys

PROGRAM = pathlib.Path(os.environ.get("JOT_PROGRAM", pathlib.Path(__file__).parents[1] / "build/demo/jotchain"))

sys.argv = [__file__, str(PROGRAM.absolute())]  # The harness expects the arguments of a script.
pytest_plugins = ["node_fixtures"]
