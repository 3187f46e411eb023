"""The programs that we ship have the protections that Debian gives to its own."""
import re
from pathlib import Path

import pytest

from releases.packages import ROOT, find_new_archive, run


@pytest.fixture(scope="module")
def archive(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("archive")
    run("tar", "-xf", find_new_archive(), "-C", folder, "--strip-components=1", "--wildcards", "*/bin/jotchain",
        "*/libexec/jotchain")
    return folder


@pytest.mark.parametrize("program", ["libexec/jotchain", "bin/jotchain"])
def test_it_has_random_addresses_full_relro_and_no_executable_stack(archive: Path, program: str) -> None:
    headers = run("readelf", "--wide", "--program-headers", "--dynamic", archive / program)
    assert re.search(r"\(FLAGS_1\) +Flags: NOW PIE", headers) and "GNU_RELRO" in headers
    assert re.search(r"GNU_STACK .* RW ", headers)


def test_it_calls_the_fortified_functions_of_the_c_library(archive: Path) -> None:
    assert re.search(r" U __(?!stack_)\w+_chk@", run("nm", "--dynamic", archive / "libexec/jotchain"))


def test_each_unit_of_the_program_protects_its_stack() -> None:
    build = ROOT / "build/release"
    units = [name for name in run("ninja", "-C", build, "-t", "inputs", "jotchain").split()
             if re.search(r"/jot_\w+[.]dir/Unity/.*[.]o$", name)]
    assert len(units) > 6
    assert [unit for unit in units if "__stack_chk_fail" not in run("nm", "--undefined-only", build / unit)] == []
