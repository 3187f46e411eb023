"""A destination that never deletes collects increments.  They do not prevent a restore, and are downloaded once."""
import collections
import json
import os
import pathlib
import subprocess

import pytest

from harness import ENV, JOTCHAIN, cache_passphrase_keys
from releases.outside import open_outside
from restic_keys import read_password, run_restic
from restic_places import LIST_INCREMENTS, RestServer, copy_increment

cache_passphrase_keys()
PLACE = pathlib.Path("place")


@pytest.fixture
def recorded(tmp_path):
    """Returns the password of PLACE, and the height of its last increment."""
    node, facts = open_outside(tmp_path.name)
    ENV["TMPDIR"] = str(tmp_path)
    return read_password(node), facts["head"]["height"]


def restore(location):
    """Returns the height and the messages."""
    result = subprocess.run([JOTCHAIN, "restore", location, "--home", "restored", "--old-node-is-gone", "--json",
                             "--code-file", "recovery_code"], env=ENV, input="", capture_output=True, text=True)
    assert result.returncode == 0, result
    return json.loads(result.stdout)["height"], result.stderr


def test_the_list_of_increments_can_exceed_64_mebibytes(recorded):
    password, last = recorded
    count, padding = (180_000, 0) if "JOT_LONG_TESTS" in os.environ else (135, 500_000)
    copy_increment(PLACE, password, count, padding)
    assert len(run_restic(PLACE, password, *LIST_INCREMENTS)) > 64 << 20
    height, said = restore(PLACE.absolute())
    assert height == last and "warning" not in said, said


def test_increments_that_cannot_be_listed_leave_the_daily_backup(recorded):
    password, last = recorded
    copy_increment(PLACE, password, 1, padding=2 << 20)
    height, said = restore(PLACE.absolute())
    assert 0 < height < last and "only the daily backup" in said, said


def test_a_restore_downloads_the_index_once_and_writes_nothing(recorded, tmp_path):
    server = RestServer(PLACE.absolute())
    height, said = restore(server.location)
    counts = collections.Counter(one for one in server.requests if not one.endswith("/"))
    assert {count for one, count in counts.items() if one.startswith(("GET /index/", "GET /snapshots/"))} == {1}
    assert {one.split()[0] for one in counts} <= {"GET", "HEAD"} and not list(tmp_path.glob("jotchain-*"))
    assert height == recorded[1] and "Nothing is sent to the backups until `jotchain backups run`" in said


def test_a_restore_works_without_a_cache(recorded):
    ENV["TMPDIR"] += "/missing"
    assert restore(RestServer(PLACE.absolute()).location)[0] == recorded[1]
