"""The fixtures that every file *_test.py can use."""
import contextlib
import pathlib
import shutil
import time
from collections.abc import Callable, Iterator
from unittest.mock import patch

import pytest

from file_table import list_files_without_row
from harness import ENV, FOLDER, NODES, Node, print_last_lines
from terminals import NodeTerminal
from usual_register import start_usual_register


@contextlib.contextmanager
def isolate(folder: pathlib.Path) -> Iterator[None]:
    """Makes the folder the working and the home directory.  Afterwards it removes the nodes that were made meanwhile,
    so that their names are free again, and restores ENV and the clock."""
    node_count, earlier_files = len(NODES), set(FOLDER.iterdir())
    with (contextlib.chdir(folder), patch.object(time, "time", time.time),
          patch.dict(ENV, HOME=str(folder), XDG_CONFIG_HOME=str(folder / ".config"))):
        try:
            yield
            unknown = [name for node in NODES[node_count:] for name in list_files_without_row(node.home)]
            assert not unknown, "Add a row to src/platform/store/node_files.def."
        finally:
            print_last_lines()  # pytest shows them only after a failure
            while len(NODES) > node_count:
                node = NODES.pop()
                node.kill()
                shutil.rmtree(node.home, ignore_errors=True)
            for file in {*FOLDER.glob("*.log"), *FOLDER.glob("*.token")} - earlier_files:
                file.unlink()


@pytest.fixture(autouse=True)
def isolated_case(tmp_path: pathlib.Path) -> Iterator[None]:
    with isolate(tmp_path):
        yield


@pytest.fixture
def node() -> Node:
    """The only node of a new open network, with the contracts of the university."""
    return Node("campus").create_network(key="founder").start("--alone")


@pytest.fixture
def usual_register() -> Node:
    """The node of the register that usual_register.py describes."""
    return start_usual_register()


@pytest.fixture
def open_terminal() -> Iterator[Callable[..., NodeTerminal]]:
    """Takes the arguments of NodeTerminal.  The command ends with the case."""
    with contextlib.ExitStack() as stack:
        yield lambda *arguments: stack.enter_context(contextlib.closing(NodeTerminal(*arguments)))
