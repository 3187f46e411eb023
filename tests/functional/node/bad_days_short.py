"""scripts/bad-days with one fault of each kind: no acknowledged write is lost, applied twice or shown to another
organisation, and each read keeps its promises.  The long tests have more faults, and open networks of the earlier
protocol versions too."""
import os
import re
import subprocess
import sys

from harness import JOTCHAIN, TESTS

KINDS = "kill", "pause", "lost disk", "restore:", "two restores", "rollback", "clock jump", "clock error"
NETWORKS = {"closed network, protocol version 4.": "--closed"}
FAULTS = len(KINDS)
if os.environ.get("JOT_LONG_TESTS"):
    NETWORKS |= {f"open network, protocol version {version}.": f"--protocol-version={version}" for version in (1, 2)}
    FAULTS *= 3
runs = {title: subprocess.Popen([sys.executable, TESTS.parent / "scripts/bad-days", "--program", JOTCHAIN, "--seed=14",
                                 f"--faults={FAULTS}", option], stdout=subprocess.PIPE, text=True)
        for title, option in NETWORKS.items()}
outputs = {title: run.communicate()[0] for title, run in runs.items()}
print(*outputs.values(), sep="\n")
for title, output in outputs.items():
    assert runs[title].returncode == 0 and title in output and all(kind in output for kind in KINDS)
    writes = re.search(r"acknowledged writes: (\d+), lost: 0, applied twice: 0, exposed: 0\n\Z", output)[1]
    assert int(writes) >= 8 * FAULTS
    assert re.search(r"checked reads: [1-9]\d*, broken promises: 0\n", output)
    assert "closed" not in title or re.search(r"saved files: [1-9]\d*, erasures: [1-9]", output)
