"""The commands of the tutorial in docs/POSTGRESQL.md work, and print what it shows."""
import atexit
import os
import re
import shutil
import subprocess

from harness import JOTCHAIN, TESTS, use_private_network, wait_for
from postgres import AS_OWNER, SERVER_ENV, make_folder

use_private_network()

page = (TESTS.parent / "docs/POSTGRESQL.md").read_text()
tutorial = re.search(r"^## PostgreSQL\n(.*?)^## ", page, re.S | re.M)[1]
steps = re.findall(r"^```bash\n(.*?)^```\n(?:\n```text\n(.*?)^```\n)?", tutorial, re.S | re.M)
assert len(steps) == tutorial.count("```bash") >= 10 and sum(bool(shown) for _, shown in steps) >= 5

folder = make_folder()
shutil.copy(JOTCHAIN, folder / "jotchain")  # the user of the server may not be allowed to enter the build directory
env = SERVER_ENV | {"HOME": str(folder), "XDG_CONFIG_HOME": str(folder), "PATH": f"{folder}:{os.environ['PATH']}"}
exports = "".join(re.findall(r"^export .*\n", tutorial, re.M))


def run(commands):
    return subprocess.run(["bash", "-e", "-c", exports + commands], cwd=folder, env=env, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=900, **AS_OWNER)


def prints(commands, shown):
    """In the page, … matches any text, and 2026 matches any year."""
    result = run(commands)
    outputs[:] = [result]
    pattern = re.escape("".join(shown.split())).replace("…", ".*").replace("2026", r"\d{4}")
    return result.returncode == 0 and re.fullmatch(pattern, "".join(result.stdout.split()))


outputs = []
atexit.register(run, "set +e\n" + steps[-1][0])
for commands, shown in steps:
    try:
        if shown:  # it only reads, and a replica needs a moment
            wait_for(f"the output of {commands}", lambda: prints(commands, shown), 10)
        else:
            assert prints(commands, "…"), commands
    except AssertionError:
        print(outputs)
        raise
assert not list(folder.glob("*/postmaster.pid"))
