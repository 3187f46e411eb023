"""Writes contracts with many actions, for the tests of their registration."""
import pathlib

from harness import FOLDER

QUOTE = '"'


def write_counters(version: int, count: int = 19, heading: str = "contract counters", padding: int = 0) -> pathlib.Path:
    """Each action `count_N` stores the version of its contract.  A comment has `padding` quotation marks, each of which
    takes two bytes in JSON."""
    actions = "".join(f'action count_{n}(id: string(1..9)) {{ counts[id] = {{ version: {version} }}; }}\n'
                      for n in range(count))
    path = FOLDER / "counters.jot"
    path.write_text(f"{heading} version {version};\ntype Count {{ version: int; }}\ncollection counts: Count;\n"
                    f"{actions}// {QUOTE * padding}\n")
    return path
