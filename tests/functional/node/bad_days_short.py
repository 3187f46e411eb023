"""scripts/bad-days with one fault of each kind: no acknowledged write is lost or applied twice.  The long tests have
more faults, and protocol version 1 too."""
import os
import re
import subprocess
import sys

from harness import JOTCHAIN, TESTS

# With this seed, the series begins with a kill of all four nodes.
FAULTS, VERSIONS = (24, [1, 2]) if os.environ.get("JOT_LONG_TESTS") else (6, [2])
runs = {version: subprocess.Popen([sys.executable, TESTS.parent / "scripts/bad-days", "--program", JOTCHAIN,
                                   "--seed=14", f"--faults={FAULTS}", f"--protocol-version={version}"],
                                  stdout=subprocess.PIPE, text=True) for version in VERSIONS}
outputs = {version: run.communicate()[0] for version, run in runs.items()}
print(*outputs.values(), sep="\n")
for version, output in outputs.items():
    assert runs[version].returncode == 0 and f"protocol version {version}." in output
    assert all(kind in output for kind in ("kill", "pause", "lost disk", "restore", "rollback", "clock jump"))
    assert int(re.search(r"acknowledged writes: (\d+), lost: 0, applied twice: 0\n\Z", output)[1]) >= 8 * FAULTS
