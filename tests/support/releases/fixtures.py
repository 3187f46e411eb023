"""Lets a file *_test.py run its cases on one recording of each release."""
import pathlib
from typing import Any

import pytest

from archives import find_releases
from harness import FOLDER, Node
from releases.register import open_register

Facts = dict[str, Any]
Recorded = tuple[Node, Facts]


def make_fixture(name: str, *releases: str) -> Any:
    """The fixture unpacks NAME.tar.xz into the working directory, and gives its stopped node and its facts.  By
    default, it takes each release that has this file."""
    @pytest.fixture(params=releases or find_releases(f"{name}.tar.xz"))
    def recorded(request: pytest.FixtureRequest, tmp_path: pathlib.Path) -> Recorded:
        return open_register(request.param, name, FOLDER / tmp_path.name)
    return recorded


def find_beside(node: Node, name: str) -> Node:
    """Returns the node of another data directory in the same recording."""
    return Node(str(node.home.with_name(name).relative_to(FOLDER)))
