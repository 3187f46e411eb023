"""scripts/bad-days with one fault of each kind: no acknowledged write is lost or applied twice."""
import os
import re
import subprocess
import sys

from harness import JOTCHAIN, TESTS

# With this seed, the series begins with a kill of all four nodes.
FAULTS = 24 if os.environ.get("JOT_LONG_TESTS") else 6
result = subprocess.run([sys.executable, TESTS.parent / "scripts/bad-days", "--program", JOTCHAIN, "--seed=14",
                         f"--faults={FAULTS}"], stdout=subprocess.PIPE, text=True, check=False)
print(result.stdout)
assert result.returncode == 0
assert all(kind in result.stdout for kind in ("kill", "pause", "lost disk", "restore", "rollback", "clock jump"))
assert int(re.search(r"acknowledged writes: (\d+), lost: 0, applied twice: 0\n\Z", result.stdout)[1]) >= 8 * FAULTS
