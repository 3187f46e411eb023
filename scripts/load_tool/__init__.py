"""These are the parts of scripts/load.  `command.measure` shows how they work together."""
import pathlib
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "clients/python"))


class LoadError(Exception):
    """The measurement is not possible.  The text is for the user."""


def show_progress(text):
    print(text, file=sys.stderr, flush=True)
