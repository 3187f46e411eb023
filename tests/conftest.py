"""Connects pytest with the harness.  JOT_PROGRAM names the program; the default is that of scripts/test.

    JOT_PROGRAM=build/dev/jotchain /usr/bin/python3 -m pytest tests/functional/cli/submit_lists_test.py -k refusal
"""
import os
import pathlib
import sys

PROGRAM = pathlib.Path(os.environ.get("JOT_PROGRAM", pathlib.Path(__file__).parents[1] / "build/demo/jotchain"))
TEST = next((word.partition("::")[0] for word in sys.argv[1:] if "_test.py" in word), __file__)

# The harness expects the arguments of a script, and chooses by its folder how key files are encrypted.
sys.argv = [TEST, str(PROGRAM.absolute())]
pytest_plugins = ["node_fixtures"]
